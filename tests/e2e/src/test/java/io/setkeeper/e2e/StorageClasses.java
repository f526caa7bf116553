package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.setkeeper.fixture.Target;

/** The StorageClasses that tests add to the cluster. */
final class StorageClasses {
  private StorageClasses() {}

  /** Writes a StorageClass that has the cluster's provisioner. */
  static void write(String name, boolean mayGrow) {
    Target target = Target.fromProperties();
    try (KubernetesClient client = target.client()) {
      StorageClass present =
          client.storage().v1().storageClasses().withName(target.storageClass()).get();
      StorageClass ignored =
          client
              .resource(
                  new StorageClassBuilder()
                      .withNewMetadata()
                      .withName(name)
                      .endMetadata()
                      .withProvisioner(present.getProvisioner())
                      .withParameters(present.getParameters())
                      .withVolumeBindingMode(present.getVolumeBindingMode())
                      .withAllowVolumeExpansion(mayGrow)
                      .build())
              .createOr(NonDeletingOperation::update);
    }
  }
}
