# Kubernetes manifests: Deployment, Service and HPA
#
# Deploy the `shop` application to a cluster. Its image, `shop:1.0`, is already on the nodes but
# isn't in any registry. Write a ConfigMap, a Deployment with one container, a Service and a
# HorizontalPodAutoscaler (autoscaling/v2), all in the default namespace.
#
# The application listens on port 8080. GET /healthz succeeds as soon as it is listening, unless it
# hangs. GET /readyz succeeds only once it has warmed up and can reach its database. Use `httpGet`
# probes.
#
# 1. A request to port 80 of the `shop` Service reaches the application.
# 2. The application gets the environment variables CURRENCY=EUR and PAGE_SIZE=20 from the
#    ConfigMap.
# 3. It requests 200m of CPU and 64Mi of memory. Its memory limit is 128Mi.
# 4. It never runs as root, even if someone builds the image with root as its user. It is not
#    privileged. It can write to a scratch volume at /tmp and nowhere else.
# 5. The probes meet these requirements:
#    - A pod receives no requests until /readyz succeeds. Its readiness reflects every change in
#      /readyz, including the first, within 45 s.
#    - The application usually starts listening after 2 s, but sometimes takes 90 s. Neither case
#      causes a restart.
#    - The database may be down for an hour, including during startup. That doesn't cause a restart.
#    - A container that hangs is restarted within 60 s, even if it has only just become ready.
# 6. The autoscaler has a minimum of 2 pods, a maximum of 6, and a target of 60% of the CPU request.
#    Reapplying this file doesn't change the number of pods.
#
# Example: the total load is 480m. Each pod should use 60% of 200m, or 120m, so the autoscaler runs
# 4 pods.
#
# Before you start: which of the two paths should each of the three probes use?
#
# How it's tested: a simulated cluster loads this file the way kubectl would and subjects it to slow
# startups, hangs, a database outage and changing load. The autoscaler gets 20 minutes at each load
# level.
#
# To run it on a real cluster with kind and the image that you built (see the chapter for details):
# ```sh
# kind create cluster --name backlings --kubeconfig ~/.kube/course
# kind load docker-image --name backlings shop:1.0
# kubectl --kubeconfig ~/.kube/course apply -f manifests.yaml
# kubectl --kubeconfig ~/.kube/course wait --for=condition=Available deployment/shop --timeout=120s
# kubectl --kubeconfig ~/.kube/course port-forward service/shop 8080:80
# ```
# Then run `curl http://localhost:8080/` in a second terminal.

# TODO step 1: write the ConfigMap, and delete this line

---
# TODO step 2: write the Deployment, and delete this line

---
# TODO step 3: write the Service, and delete this line

---
# TODO step 4: write the HorizontalPodAutoscaler, and delete this line
