# The contract of the API server. Each case has its own namespace (NS). The requests in `given` must
# succeed. Then the response to `ask` must have this `code`, and its body must contain `body`.
- name: a missing object is NotFound, with its plural and name
  ask: GET /api/v1/namespaces/NS/pods/x
  code: 404
  body: {kind: Status, reason: NotFound, message: pods "x" not found, details: {name: x, kind: pods}}

- name: a missing object of a group is reported with the group
  ask: GET /apis/apps/v1/namespaces/NS/statefulsets/x
  code: 404
  body: {message: statefulsets.apps "x" not found, details: {group: apps, kind: statefulsets}}

- name: an unknown kind is not found
  ask: GET /apis/apps/v1/namespaces/NS/daemonsets
  code: 404
  body: {reason: NotFound, message: the server could not find the requested resource}

- name: an unknown version of a kind is not found
  ask: GET /apis/apps/v9/namespaces/NS/statefulsets
  code: 404
  body: {reason: NotFound}

- name: discovery lists the versions of a group, the preferred one first
  ask: GET /apis/apps
  code: 200
  body: {kind: APIGroup, name: apps, preferredVersion: {version: v1}, versions: [{version: v1}, {version: v1beta1}]}

- name: creating an object in a missing namespace is NotFound
  ask: POST /api/v1/namespaces/nowhere/configmaps
  send: {metadata: {name: a}}
  code: 404
  body: {message: namespaces "nowhere" not found}

- name: an object needs a name
  ask: POST /api/v1/namespaces/NS/configmaps
  send: {metadata: {}}
  code: 422
  body:
    reason: Invalid
    message: 'ConfigMap "" is invalid: metadata.name: Required value: name or generateName is required'
    details: {causes: [{reason: FieldValueRequired, field: metadata.name}]}

- name: a name must be a valid DNS name
  ask: POST /api/v1/namespaces/NS/configmaps
  send: {metadata: {name: Not_DNS}}
  code: 422
  body: {reason: Invalid, details: {causes: [{reason: FieldValueInvalid, field: metadata.name}]}}

- name: a service's name begins with a letter
  ask: POST /api/v1/namespaces/NS/services
  send: {metadata: {name: 1st}, spec: {ports: [{port: 1}]}}
  code: 422
  body: {reason: Invalid}

- name: an object of another kind is refused
  ask: POST /api/v1/namespaces/NS/configmaps
  send: {apiVersion: v1, kind: Secret, metadata: {name: a}}
  code: 400
  body: {reason: BadRequest}

- name: a value of the wrong type is refused
  ask: POST /api/v1/namespaces/NS/configmaps
  send: {metadata: {name: a}, data: {x: 1}}
  code: 400
  body: {message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ConfigMap.data of type string'}

- name: an unknown field is refused with strict validation
  ask: POST /api/v1/namespaces/NS/configmaps?fieldValidation=Strict
  send: {metadata: {name: a}, date: {x: y}}
  code: 400
  body: {message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "date"'}

- name: a dry run answers and stores nothing
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps?dryRun=All
      send: {metadata: {name: a}}
  ask: GET /api/v1/namespaces/NS/configmaps/a
  code: 404

- name: a deletion with a dry run in its body deletes nothing
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: a}}
    - ask: DELETE /api/v1/namespaces/NS/configmaps/a
      send: {dryRun: [All]}
    - ask: DELETE /api/v1/namespaces/NS/configmaps
      send: {dryRun: [All]}
  ask: GET /api/v1/namespaces/NS/configmaps/a
  code: 200

- name: a second object with the same name is AlreadyExists
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: a}}
  ask: POST /api/v1/namespaces/NS/configmaps
  send: {metadata: {name: a}}
  code: 409
  body: {reason: AlreadyExists, message: configmaps "a" already exists}

- name: a v1beta1 StatefulSet gets v1beta1's defaults
  ask: POST /apis/apps/v1beta1/namespaces/NS/statefulsets
  send:
    metadata: {name: mongo}
    spec:
      serviceName: mongo
      template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  code: 201
  body:
    apiVersion: apps/v1beta1
    metadata: {labels: {role: mongo}, generation: 1}
    spec: {replicas: 1, selector: {matchLabels: {role: mongo}}, updateStrategy: {type: OnDelete}, podManagementPolicy: OrderedReady, revisionHistoryLimit: 10}

- name: an object created as v1beta1 can be read as v1
  given:
    - ask: POST /apis/apps/v1beta1/namespaces/NS/statefulsets
      send:
        metadata: {name: mongo}
        spec:
          serviceName: mongo
          template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  ask: GET /apis/apps/v1/namespaces/NS/statefulsets/mongo
  code: 200
  body: {apiVersion: apps/v1, spec: {updateStrategy: {type: OnDelete}}}

- name: the default update strategy of a v1 StatefulSet is RollingUpdate
  ask: POST /apis/apps/v1/namespaces/NS/statefulsets
  send:
    metadata: {name: mongo}
    spec:
      serviceName: mongo
      selector: {matchLabels: {role: mongo}}
      template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: 'mongo:8'}]}}
  code: 201
  body:
    spec:
      updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
      template: {spec: {restartPolicy: Always, terminationGracePeriodSeconds: 30, containers: [{imagePullPolicy: IfNotPresent}]}}

- name: a v1 StatefulSet must have a selector
  ask: POST /apis/apps/v1/namespaces/NS/statefulsets
  send:
    metadata: {name: mongo}
    spec:
      serviceName: mongo
      template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  code: 422
  body: {message: 'StatefulSet.apps "mongo" is invalid: spec.selector: Required value'}

- name: a StatefulSet's service can not be changed
  given:
    - ask: POST /apis/apps/v1beta1/namespaces/NS/statefulsets
      send:
        metadata: {name: mongo}
        spec:
          serviceName: mongo
          template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  ask: PATCH /apis/apps/v1/namespaces/NS/statefulsets/mongo
  type: application/merge-patch+json
  send: {spec: {serviceName: other}}
  code: 422
  body: {details: {causes: [{reason: FieldValueForbidden, field: spec}]}}

- name: scale is read and written as a Scale of autoscaling
  given:
    - ask: POST /apis/apps/v1beta1/namespaces/NS/statefulsets
      send:
        metadata: {name: mongo}
        spec:
          serviceName: mongo
          template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  ask: PATCH /apis/apps/v1/namespaces/NS/statefulsets/mongo/scale
  type: application/merge-patch+json
  send: {spec: {replicas: 5}}
  code: 200
  body: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 5}, status: {replicas: 0, selector: role=mongo}}

- name: a scale with another name is refused
  given:
    - ask: POST /apis/apps/v1beta1/namespaces/NS/statefulsets
      send:
        metadata: {name: mongo}
        spec:
          serviceName: mongo
          template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  ask: PUT /apis/apps/v1/namespaces/NS/statefulsets/mongo/scale
  send: {metadata: {name: other}, spec: {replicas: 5}}
  code: 400
  body: {message: the name of the object (other) does not match the name on the URL (mongo)}

- name: a scale that is not a number is refused
  given:
    - ask: POST /apis/apps/v1beta1/namespaces/NS/statefulsets
      send:
        metadata: {name: mongo}
        spec:
          serviceName: mongo
          template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  ask: PUT /apis/apps/v1/namespaces/NS/statefulsets/mongo/scale
  send: {metadata: {name: mongo}, spec: {replicas: five}}
  code: 400
  body: {message: 'Scale in version "v1" cannot be handled as a Scale: json: cannot unmarshal string into Go struct field Scale.spec.replicas of type integer'}

- name: a scale without a body is refused
  given:
    - ask: POST /apis/apps/v1beta1/namespaces/NS/statefulsets
      send:
        metadata: {name: mongo}
        spec:
          serviceName: mongo
          template: {metadata: {labels: {role: mongo}}, spec: {containers: [{name: mongo, image: mongo}]}}
  ask: PUT /apis/apps/v1/namespaces/NS/statefulsets/mongo/scale
  code: 400
  body: {reason: BadRequest}

- name: a strategic merge identifies containers by name
  given:
    - ask: POST /api/v1/namespaces/NS/pods
      send: {metadata: {name: a}, spec: {containers: [{name: one, image: x}, {name: two, image: x}]}}
  ask: PATCH /api/v1/namespaces/NS/pods/a
  type: application/strategic-merge-patch+json
  send: {spec: {containers: [{name: two, image: y}]}}
  code: 200
  body: {spec: {containers: [{name: one, image: x}, {name: two, image: y}]}}

- name: a JSON patch with a failed test changes nothing
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: a}, data: {x: y}}
  ask: PATCH /api/v1/namespaces/NS/configmaps/a
  type: application/json-patch+json
  send: [{op: test, path: /data/x, value: z}, {op: remove, path: /data/x}]
  code: 422

- name: a JSON patch that removes what is not there is refused, and changes nothing
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: a}, data: {x: y}}
  ask: PATCH /api/v1/namespaces/NS/configmaps/a
  type: application/json-patch+json
  send: [{op: replace, path: /data/x, value: z}, {op: remove, path: /data/q}]
  code: 422

- name: a JSON patch tests a number by its value
  given:
    - ask: POST /api/v1/namespaces/NS/pods
      send: {metadata: {name: a}, spec: {containers: [{name: one, image: x}]}}
  ask: PATCH /api/v1/namespaces/NS/pods/a
  type: application/json-patch+json
  send: [{op: test, path: /spec/terminationGracePeriodSeconds, value: 30}, {op: add, path: /metadata/labels, value: {x: y}}]
  code: 200
  body: {metadata: {labels: {x: y}}}

- name: a JSON patch adds an element at its path
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: a}, data: {x: y}}
  ask: PATCH /api/v1/namespaces/NS/configmaps/a
  type: application/json-patch+json
  send: [{op: add, path: /metadata/labels, value: {a/b: c}}, {op: move, from: /data/x, path: /data/z}]
  code: 200
  body: {metadata: {labels: {a/b: c}}, data: {z: y}}

- name: a write to the object does not change its status
  given:
    - ask: POST /api/v1/namespaces/NS/pods
      send: {metadata: {name: a}, spec: {containers: [{name: one, image: x}]}}
    - ask: PATCH /api/v1/namespaces/NS/pods/a
      type: application/merge-patch+json
      send: {status: {phase: Running}}
  ask: GET /api/v1/namespaces/NS/pods/a
  code: 200
  body: {status: {phase: Pending, qosClass: BestEffort}}

- name: a list contains only the objects that match the selectors
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: a, labels: {x: '1'}}}
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: b, labels: {x: '2'}}}
  ask: GET /api/v1/namespaces/NS/configmaps?labelSelector=x+in+(1,2)&fieldSelector=metadata.name%3Db
  code: 200
  body: {kind: ConfigMapList, items: [{metadata: {name: b}}]}

- name: a field selector for an unsupported field is refused
  ask: GET /api/v1/namespaces/NS/configmaps?fieldSelector=data.x%3Db
  code: 400
  body: {message: 'field label not supported: data.x'}

- name: a pod without a node is deleted at once
  given:
    - ask: POST /api/v1/namespaces/NS/pods
      send: {metadata: {name: a}, spec: {containers: [{name: one, image: x}]}}
  ask: DELETE /api/v1/namespaces/NS/pods/a
  code: 200
  body: {kind: Status, status: Success, details: {name: a, kind: pods}}

- name: a pod on a node gets its grace period
  given:
    - ask: POST /api/v1/namespaces/NS/pods
      send: {metadata: {name: a}, spec: {nodeName: here, terminationGracePeriodSeconds: 10, containers: [{name: one, image: x}]}}
  ask: DELETE /api/v1/namespaces/NS/pods/a
  code: 200
  body: {kind: Pod, metadata: {name: a, deletionGracePeriodSeconds: 10}}

- name: a generated name begins with generateName
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {generateName: made-}}
  ask: GET /api/v1/namespaces/NS/configmaps
  code: 200
  body: {items: [{metadata: {generateName: made-}}]}

- name: a claim keeps the class from its annotation
  ask: POST /api/v1/namespaces/NS/persistentvolumeclaims
  send:
    metadata: {name: a, annotations: {volume.beta.kubernetes.io/storage-class: fast}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
  code: 201
  body: {metadata: {annotations: {volume.beta.kubernetes.io/storage-class: fast}}, spec: {volumeMode: Filesystem}, status: {phase: Pending}}

- name: a headless service gets no address
  ask: POST /api/v1/namespaces/NS/services
  send: {metadata: {name: a}, spec: {clusterIP: None, ports: [{port: 27017}]}}
  code: 201
  body: {spec: {type: ClusterIP, clusterIP: None, ports: [{protocol: TCP, targetPort: 27017}]}}

- name: node ports are refused
  ask: POST /api/v1/namespaces/NS/services
  send: {metadata: {name: a}, spec: {type: NodePort, ports: [{port: 27017}]}}
  code: 422
  body: {details: {causes: [{reason: FieldValueNotSupported, field: spec.type}]}}

- name: a table has the columns of kubectl get
  given:
    - ask: POST /api/v1/namespaces/NS/configmaps
      send: {metadata: {name: a}, data: {x: y}}
  ask: GET /api/v1/namespaces/NS/configmaps
  accept: application/json;as=Table;v=v1;g=meta.k8s.io,application/json
  code: 200
  body:
    kind: Table
    columnDefinitions: [{name: Name, priority: 0}, {name: Data, type: integer}, {name: Age}]
    rows: [{cells: [a, 1, null], object: {kind: PartialObjectMetadata, metadata: {name: a}}}]

- name: an access review allows the request
  ask: POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews
  send: {spec: {resourceAttributes: {verb: delete, resource: pods}}}
  code: 201
  body: {status: {allowed: true}}

- name: a watch from an unknown version is Expired
  ask: GET /api/v1/namespaces/NS/configmaps?watch=true&resourceVersion=999999999&timeoutSeconds=1
  code: 200
  body: {type: ERROR, object: {reason: Expired, code: 410}}

- name: the log of a pod with two containers requires the container's name
  given:
    - ask: POST /api/v1/namespaces/NS/pods
      send: {metadata: {name: a}, spec: {containers: [{name: one, image: x}, {name: two, image: x}]}}
  ask: GET /api/v1/namespaces/NS/pods/a/log
  code: 400
  body: {message: 'a container name must be specified for pod a, choose one of: [one two]'}

- name: the default namespace can't be deleted
  ask: DELETE /api/v1/namespaces/default
  code: 403
  body: {message: 'namespaces "default" is forbidden: this namespace may not be deleted'}

- name: apply creates a missing object
  ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=me
  type: application/apply-patch+yaml
  send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {x: y}}
  code: 201
  body: {data: {x: y}}

- name: apply removes the fields that the manager omits, and no others
  given:
    - ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=me
      type: application/apply-patch+yaml
      send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {x: y, z: y}}
    - ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=you
      type: application/apply-patch+yaml
      send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {w: y}}
    - ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=me
      type: application/apply-patch+yaml
      send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {z: n}}
  ask: GET /api/v1/namespaces/NS/configmaps
  accept: application/json;as=Table;v=v1;g=meta.k8s.io,application/json
  code: 200
  body: {rows: [{cells: [a, 2, null]}]}

- name: apply does not change what another manager applied
  given:
    - ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=me
      type: application/apply-patch+yaml
      send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {x: y}}
  ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=you
  type: application/apply-patch+yaml
  send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {x: z}}
  code: 409
  body: {reason: Conflict, message: 'Apply failed with 1 conflict: conflict with "me": .data.x', details: {causes: [{reason: FieldManagerConflict, field: .data.x}]}}

- name: apply with force takes over the fields of other managers
  given:
    - ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=me
      type: application/apply-patch+yaml
      send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {x: y}}
  ask: PATCH /api/v1/namespaces/NS/configmaps/a?fieldManager=you&force=true
  type: application/apply-patch+yaml
  send: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {x: z}}
  code: 200
  body: {data: {x: z}}

- name: a Secret's stringData replaces the entry in data
  ask: POST /api/v1/namespaces/NS/secrets
  send: {metadata: {name: a}, data: {user: b25l, password: b25l}, stringData: {password: two}}
  code: 201
  body: {type: Opaque, data: {user: b25l, password: dHdv}}

- name: a Secret keeps its type
  given:
    - ask: POST /api/v1/namespaces/NS/secrets
      send: {metadata: {name: a}}
  ask: PATCH /api/v1/namespaces/NS/secrets/a
  type: application/merge-patch+json
  send: {type: kubernetes.io/glusterfs}
  code: 422
  body: {reason: Invalid, details: {causes: [{field: type}]}}

- name: an immutable Secret keeps its data
  given:
    - ask: POST /api/v1/namespaces/NS/secrets
      send: {metadata: {name: a}, immutable: true, stringData: {password: one}}
  ask: PATCH /api/v1/namespaces/NS/secrets/a
  type: application/merge-patch+json
  send: {stringData: {password: two}}
  code: 422
  body: {reason: Invalid, details: {causes: [{reason: FieldValueForbidden, field: data}]}}
