# Port 80 of the Service `shop` routes to the shop's ready pods, and not to any other pod.
#
# The full statement is in deployment.yaml.

# TODO step 2: write the Service, and delete this line
