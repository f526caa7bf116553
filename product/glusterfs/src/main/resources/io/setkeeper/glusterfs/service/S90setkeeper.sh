#!/bin/sh
# Removes the folders that a deleted volume of Setkeeper leaves on this machine. Gluster itself leaves them.
# glusterd runs this on every machine of the pool that has it: put it into hooks/1/delete/pre/ in glusterd's working
# folder, which is /var/lib/glusterd by default, and make it executable.
#
# It touches only volumes whose deletion the volume service has begun, and of them only folders that are named by the
# volume's id. So a volume that somebody deletes with gluster keeps its files, as usual.

volume=
for argument; do
  case $argument in
    --volname=*) volume=${argument#--volname=} ;;
  esac
done
[ -n "$volume" ] || exit 0

definition=$(dirname "$0")/../../../../vols/$volume
grep -qx 'user.setkeeper.state=deleting' "$definition/info" || exit 0
id=$(sed -n 's/^user\.setkeeper\.id=//p' "$definition/info")
[ ${#id} -eq 32 ] || exit 0
case $id in
  *[!0-9a-f]*) exit 0 ;;
esac

sed -n 's/^path=//p' "$definition"/bricks/* | sort -u | while IFS= read -r brick; do
  case $brick in
    /*/vol_"$id") rm -rf -- "$brick" ;;
  esac
done
exit 0
