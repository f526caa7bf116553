/**
 * The provisioner: creates, grows and deletes GlusterFS volumes as PersistentVolumeClaims ask, in
 * place of the plugin that Kubernetes had up to 1.25.
 *
 * <p>{@code Provisioner} watches. {@code ProvisioningRule} and {@code Upkeep} decide what is to do,
 * as pure functions of what was observed. {@code TaskRunner} does it, through {@code
 * VolumeServiceClient} and the API server.
 */
@NullMarked
package io.setkeeper.glusterfs.provisioner;

import org.jspecify.annotations.NullMarked;
