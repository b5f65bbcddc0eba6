# Grades a class in 16 partitions. The image must include Rust and backlings, and all pods share one volume.
# Job completion indexes start at 0, so the command adds 1. Submissions run as the pod's user, so it isn't root.
# That user must be able to run the image's Rust, and to write to its CARGO_HOME and to the volume.
# The sandbox needs nodes with Linux 6.12 and user namespaces, and the default seccomp and AppArmor profiles
# deny those. If your cluster requires the profiles, remove both `Unconfined` lines, add
# --allow-partial-sandbox, deny the pods' egress with a NetworkPolicy, and use a volume that only has copies.
apiVersion: batch/v1
kind: Job
metadata: { name: grade }
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 4
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000 }
      volumes: [{ name: school, persistentVolumeClaim: { claimName: school } }]
      containers:
        - name: grade
          image: YOUR_IMAGE
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: Unconfined }
            appArmorProfile: { type: Unconfined }
          workingDir: /school
          volumeMounts: [{ name: school, mountPath: /school }]
          command: [sh, -c, 'backlings --track course grade class --cache /tmp/cache --partition $((JOB_COMPLETION_INDEX + 1))/16 || [ $? = 1 ]']
