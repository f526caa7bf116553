# Limits the token of Setkeeper's sidecars to the writes that a sidecar makes, where RBAC can't: docs/security/rbac.md#admission-policy.
# It needs Kubernetes 1.30 or later. An administrator applies it once for each Kubernetes cluster, and it covers all namespaces.
# It belongs to no replica set, so keep it out of a set's manifests, Helm release and kustomization.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: setkeeper-sidecar
spec:
  failurePolicy: Fail
  matchConstraints:
    # The writes that the sidecar's Roles allow. RBAC already limits the updates of ConfigMaps and Leases to the set's own.
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE, DELETE]}
    - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [UPDATE]}
    - {apiGroups: [""], apiVersions: [v1], resources: [configmaps], operations: [CREATE]}
    - {apiGroups: [""], apiVersions: [v1], resources: [events], operations: [CREATE, UPDATE]}
    - {apiGroups: [""], apiVersions: [v1], resources: [persistentvolumeclaims], operations: [CREATE, DELETE]}
    - {apiGroups: [coordination.k8s.io], apiVersions: [v1], resources: [leases], operations: [CREATE]}
    - {apiGroups: [snapshot.storage.k8s.io], apiVersions: ["*"], resources: [volumesnapshots], operations: [CREATE, DELETE]}
  # A sidecar is a ServiceAccount that may update the state ConfigMap SET-setkeeper, but not every ConfigMap. SET comes from the name
  # of the ServiceAccount, or of the pod that the token is bound to. A sidecar can change neither these names nor its permissions.
  # These two conditions see the requests of all users, so they must not fail, and each compares the names before it asks for a
  # permission. They can't use variables.
  matchConditions:
  - name: may-update-a-state-configmap
    expression: >-
      request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace + ':') &&
      ([request.userInfo.username.split(':')[3]].filter(account, account.endsWith('-setkeeper')) +
        request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'].orValue([])
          .filter(pod, pod.matches('-([0-9]+|snapshot)$'))
          .map(pod, pod.substring(0, pod.lastIndexOf('-')) + '-setkeeper'))
        .exists(name, authorizer.group('').resource('configmaps').namespace(request.namespace).name(name).check('update').allowed())
  - name: may-not-update-every-configmap
    expression: >-
      request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace + ':') &&
      (request.userInfo.username.endsWith('-setkeeper') ||
        request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'].orValue([]).exists(pod, pod.matches('-([0-9]+|snapshot)$'))) &&
      !authorizer.group('').resource('configmaps').namespace(request.namespace).check('update').allowed()
  variables:
  # The pod that the token is bound to; empty if there is none.
  - name: pod
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('')
  - name: set
    expression: >-
      [variables.pod.matches('-([0-9]+|snapshot)$') ? variables.pod : request.userInfo.username.split(':')[3]]
        .map(name, name.substring(0, name.lastIndexOf('-')))[0]
  - name: request
    expression: request.operation + ' ' + request.resource.resource
  - name: after
    expression: dyn(object)
  - name: before
    expression: dyn(oldObject)
  - name: writable
    expression: >-
      {'pods': {
        'labels': ['setkeeper.io/role'],
        'annotations': [
          'setkeeper.io/backup', 'setkeeper.io/capabilities', 'setkeeper.io/condition', 'setkeeper.io/decision',
          'setkeeper.io/decision-kind', 'setkeeper.io/disk-failovers', 'setkeeper.io/disk-growth', 'setkeeper.io/member-report',
          'setkeeper.io/reason', 'setkeeper.io/rollbacks', 'setkeeper.io/rule', 'setkeeper.io/users-report']},
       'secrets': {
        'labels': ['setkeeper.io/users-of'],
        'annotations': ['tls.setkeeper.io/switch-at']}}[request.resource.resource]
  # Whether the API server has entered the request's changes into managedFields. If it fails to, it removes them or leaves them as
  # they were.
  - name: isRecorded
    expression: >-
      has(variables.after.metadata.managedFields) && variables.after.metadata.?managedFields != variables.before.metadata.?managedFields
  # The other labels and annotations that an update removes or sets. What a mutating webhook sets must not count, because the recovery
  # from a stalled disk needs the sidecar's annotation. The webhooks run after the changes are recorded, so a changed key that is
  # missing in the record is a webhook's. Without the record, every change counts.
  - name: foreign
    expression: >-
      ['labels', 'annotations'].map(part,
        (dyn(variables.before.metadata[?part].orValue({})).filter(key, !variables.after.metadata[?part][?key].hasValue()) +
          dyn(variables.after.metadata[?part].orValue({})).filter(key,
            variables.after.metadata[?part][?key] != variables.before.metadata[?part][?key] &&
            (!variables.isRecorded ||
              variables.after.metadata.managedFields.exists(entry, entry.?fieldsV1[?'f:metadata'][?('f:' + part)][?('f:' + key)].hasValue()))))
        .filter(key, !(key in variables.writable[part])))
  validations:
  - expression: >-
      variables.request != 'UPDATE pods' ||
      (variables.pod == '' ? request.name == variables.set + request.name.find('-[0-9]+$') : request.name == variables.pod)
    message: a sidecar may change only its own pod
  - expression: variables.request != 'UPDATE pods' || variables.after.spec == variables.before.spec
    message: a sidecar may not change the spec of a pod
  - expression: >-
      !(variables.request in ['UPDATE pods', 'UPDATE secrets']) || variables.foreign.all(keys, size(keys) == 0)
    messageExpression: >-
      'a sidecar may not change these labels or annotations: ' + (variables.foreign[0] + variables.foreign[1]).join(', ')
  - expression: >-
      !(variables.request in ['UPDATE pods', 'UPDATE secrets']) ||
      (variables.after.?immutable == variables.before.?immutable &&
        ['finalizers', 'ownerReferences', 'generateName'].all(field, variables.after.metadata[?field] == variables.before.metadata[?field]))
    message: a sidecar may not change finalizers, ownerReferences, generateName or immutable
  - expression: >-
      !(request.resource.resource in ['configmaps', 'leases']) || variables.after.metadata.name == variables.set + '-setkeeper'
    messageExpression: >-
      'a sidecar may create only the ConfigMap and the Lease ' + variables.set + '-setkeeper'
  - expression: >-
      request.resource.resource != 'events' ||
      [variables.after, variables.before].all(event, event == null ||
        (event.?source.?component.orValue('') == 'setkeeper' && event.involvedObject.?kind.orValue('') in ['Pod', 'StatefulSet']))
    message: a sidecar may write only Events of the component setkeeper, about pods and StatefulSets
  # The objects of a backup from a VolumeSnapshot. The label and the owner subject them to the policy setkeeper-snapshot.
  - expression: >-
      request.operation == 'UPDATE' || !(request.resource.resource in ['pods', 'persistentvolumeclaims', 'volumesnapshots']) ||
      [request.operation == 'CREATE' ? variables.after.metadata : variables.before.metadata].all(it,
        it.name == variables.set + '-snapshot' && it.?labels[?'setkeeper.io/snapshot-of'].orValue('') == variables.set)
    messageExpression: >-
      'a sidecar may create and delete only ' + variables.set + '-snapshot, with the label setkeeper.io/snapshot-of'
  - expression: >-
      request.operation != 'CREATE' || !(request.resource.resource in ['pods', 'persistentvolumeclaims', 'volumesnapshots']) ||
      (variables.pod.matches('-[0-9]+$') &&
        variables.after.metadata.?ownerReferences.orValue([]).map(owner, owner.kind + '/' + owner.name) == ['Pod/' + variables.pod])
    message: the member's pod that has the token must own the objects of a snapshot
  - expression: >-
      variables.request != 'CREATE persistentvolumeclaims' ||
      (!has(variables.after.spec.volumeName) && !has(variables.after.spec.selector) &&
        variables.after.spec.?dataSource.orValue({}) ==
          {'apiGroup': 'snapshot.storage.k8s.io', 'kind': 'VolumeSnapshot', 'name': variables.set + '-snapshot'})
    message: a sidecar may create a PVC only from its set's VolumeSnapshot
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: setkeeper-sidecar
spec:
  policyName: setkeeper-sidecar
  validationActions: [Deny, Audit]
  matchResources:
    namespaceSelector:
      matchExpressions:
      - {key: admission.setkeeper.io/exempt, operator: NotIn, values: ["true"]}
---
# The pod that saves a VolumeSnapshot gets nothing that the member's own pod lacks: no other image, command, Secret, volume or
# ServiceAccount. If this policy refuses it, the backup copies the files instead.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: setkeeper-snapshot
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: v1, kind: Pod}
  matchConstraints:
    objectSelector:
      matchExpressions:
      - {key: setkeeper.io/snapshot-of, operator: Exists}
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
    - {apiGroups: [snapshot.storage.k8s.io], apiVersions: ["*"], resources: [volumesnapshots], operations: [CREATE]}
  # The binding offers each pod of the namespace as the parameter. This picks the one that the token is bound to.
  matchConditions:
  - name: the-parameter-is-the-member
    expression: params.metadata.name in request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'].orValue([])
  variables:
  - name: isPod
    expression: request.resource.resource == 'pods'
  - name: created
    expression: dyn(object)
  - name: member
    expression: dyn(params)
  # The fields of the request itself. As above, the others come from mutating webhooks. Without this record, all fields count.
  - name: sent
    expression: variables.created.metadata.?managedFields.orValue([]).map(entry, entry.?fieldsV1.orValue({}))
  # The init containers, the containers and the volumes of the request.
  - name: lists
    expression: >-
      ['initContainers', 'containers', 'volumes'].map(list, variables.created.spec[?list].orValue([]).filter(item,
        size(variables.sent) == 0 ||
        variables.sent.exists(it, it[?'f:spec'][?('f:' + list)][?('k:{"name":"' + item.name + '"}')].hasValue())))
  - name: pvcs
    expression: variables.member.spec.?volumes.orValue([]).filter(it, has(it.persistentVolumeClaim))
  # The names of the volumes in which the snapshot's PVC replaces one of the member's.
  - name: data
    expression: >-
      variables.lists[2].filter(volume, variables.pvcs.exists(own, own.name == volume.name) &&
        volume.?persistentVolumeClaim.?claimName.orValue('') == variables.created.metadata.name).map(volume, volume.name)
  validations:
  - expression: >-
      variables.isPod ||
      variables.pvcs.exists(own, own.persistentVolumeClaim.claimName == variables.created.spec.source.?persistentVolumeClaimName.orValue(''))
    message: a sidecar may take a VolumeSnapshot only of its own pod's PVC
  - expression: >-
      !variables.isPod ||
      ['labels', 'annotations'].all(part, variables.created.metadata[?part].orValue({}).all(key,
        key in ['setkeeper.io/snapshot-of', 'setkeeper.io/attempt', 'karpenter.sh/do-not-disrupt', 'cluster-autoscaler.kubernetes.io/safe-to-evict'] ||
        (key.matches('^(azure.workload.identity/|aadpodidbinding$|(eks|iam).amazonaws.com/|pod-identity.alibabacloud.com/)') &&
          variables.created.metadata[?part][?key] == variables.member.metadata[?part][?key]) ||
        (size(variables.sent) > 0 && !variables.sent.exists(it, it[?'f:metadata'][?('f:' + part)][?('f:' + key)].hasValue()))))
    message: of the member's labels and annotations, the snapshot's pod may have only those of a cloud identity
  - expression: >-
      !variables.isPod ||
      (variables.created.spec.?automountServiceAccountToken.orValue(true) == false &&
        ['serviceAccountName', 'securityContext', 'runtimeClassName', 'hostUsers'].all(field,
          variables.created.spec[?field] == variables.member.spec[?field]) &&
        variables.created.spec.all(field,
          field in ['initContainers', 'containers', 'volumes', 'automountServiceAccountToken', 'affinity', 'restartPolicy',
            'terminationGracePeriodSeconds', 'priority', 'preemptionPolicy'] ||
          variables.created.spec[?field] == variables.member.spec[?field] ||
          (field == 'tolerations' && variables.created.spec.tolerations.all(it, it in variables.member.spec.?tolerations.orValue([]))) ||
          (size(variables.sent) > 0 && !variables.sent.exists(it, it[?'f:spec'][?('f:' + field)].hasValue()))))
    message: the snapshot's pod must have the ServiceAccount, the security context and the other settings of the member's pod, and no token
  - expression: >-
      !variables.isPod ||
      variables.lists[2].all(volume,
        volume in variables.member.spec.?volumes.orValue([]) || has(volume.emptyDir) || volume.name in variables.data)
    message: the snapshot's pod may have only the volumes of the member's pod, and the snapshot's PVC
  - expression: >-
      !variables.isPod ||
      (variables.lists[0] + variables.lists[1]).all(container,
        (variables.member.spec.?initContainers.orValue([]) + variables.member.spec.containers).exists(own,
          own.name == container.name &&
          ['command', 'securityContext'].all(field, container[?field] == own[?field]) &&
          container.all(field,
            field in ['args', 'env', 'volumeMounts', 'resources', 'terminationMessagePolicy'] || container[?field] == own[?field]) &&
          container.?env.orValue([]).all(it, it in own.?env.orValue([])) &&
          container.?volumeMounts.orValue([]).all(mount, own.?volumeMounts.orValue([]).exists(it,
            it == mount || (mount.name in variables.data && it.name == mount.name && it.mountPath == mount.mountPath)))))
    message: the containers of the snapshot's pod must have the image, the command, the variables and the mounts of the member's
  # Kubernetes would replace $(NAME) in an argument with the value of a variable, such as a password.
  - expression: >-
      !variables.isPod ||
      (variables.lists[0].all(container, variables.member.spec.?initContainers.orValue([]).exists(own,
          own.name == container.name && own.?args == container.?args)) &&
        variables.lists[1].all(container, container.?env.orValue([]).exists(it, it.name == 'SETKEEPER_BACKUP_OF') &&
          container.?args[?0].orValue('snapshot') == 'snapshot' && container.?args.orValue([]).all(it, !it.contains('$'))))
    message: the snapshot's pod may run only the member's init containers, and its backup container with the arguments for a snapshot
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: setkeeper-snapshot
spec:
  policyName: setkeeper-snapshot
  validationActions: [Deny, Audit]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  matchResources:
    namespaceSelector:
      matchExpressions:
      - {key: admission.setkeeper.io/exempt, operator: NotIn, values: ["true"]}
