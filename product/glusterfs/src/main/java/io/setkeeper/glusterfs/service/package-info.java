/**
 * The volume service: heketi's API, as far as Kubernetes uses it, on a machine of a Gluster pool.
 *
 * <p>Start reading at {@link io.setkeeper.glusterfs.service.VolumeService}. A request goes from
 * {@code HttpEndpoint} to {@code Api}, which answers questions at once and gives changes to {@code
 * Operations}. There they run one after another. What is true is only in Gluster: the service can
 * be killed at any time, and the next one continues from there.
 */
@NullMarked
package io.setkeeper.glusterfs.service;

import org.jspecify.annotations.NullMarked;
