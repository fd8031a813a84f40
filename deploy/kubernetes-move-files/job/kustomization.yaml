# A gateway of ../../kubernetes, with its image, variables and volumes, as a job.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources: [../../kubernetes]

nameSuffix: -move-files

patches:
  - patch: "{ $patch: delete, apiVersion: v1, kind: Service, metadata: { name: any } }"
    target: { kind: Service|Ingress|PersistentVolumeClaim|PodDisruptionBudget|NetworkPolicy }
  - path: job.yaml
    target: { kind: Deployment }
