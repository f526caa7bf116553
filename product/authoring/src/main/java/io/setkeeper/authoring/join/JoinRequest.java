package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.JoinPurpose;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a user says about the source. Passwords, keys and certificates are {@link SecretReferences}.
 *
 * @param context the source's Kubernetes cluster, if that is not the new set's
 * @param authorities the source's CA certificate, and perhaps its key
 * @param certificate a certificate for the new members, and its key
 * @param networks CIDRs from which the source's members connect
 * @param acceptsRisks whether obstacles that are only risks become notes
 * @param hasImage whether the user chose the image. Otherwise the source decides
 * @param hasStorage the same for the size of the volumes
 * @param prompt asks for the password of a user; empty without a terminal
 */
public record JoinRequest(
    JoinAddress address,
    JoinPurpose purpose,
    Optional<String> context,
    Optional<String> user,
    Optional<String> password,
    Optional<String> key,
    List<String> authorities,
    List<String> certificate,
    List<String> networks,
    boolean acceptsRisks,
    boolean hasImage,
    boolean hasStorage,
    Environment environment,
    Function<String, Optional<String>> prompt) {
  public JoinRequest {
    authorities = List.copyOf(authorities);
    certificate = List.copyOf(certificate);
    networks =
        networks.stream()
            .map(it ->
                JoinNetwork.cidr(it)
                    .orElseThrow(() ->
                        new CommandException(
                            "--join-allow: '%s' is not a network".formatted(it),
                            "Use an IP address, or a CIDR such as 10.1.0.0/24")))
            .toList();
  }

  Optional<JoinAddress.Uri> uri() {
    return address instanceof JoinAddress.Uri uri ? Optional.of(uri) : Optional.empty();
  }

  /** The options that name the source's Kubernetes cluster, given those of the new set. */
  String sourceCluster(String own) {
    return context
        .map(it -> own.replaceFirst(" --context .*", "") + " --context " + ShellWord.of(it))
        .orElse(own);
  }
}
