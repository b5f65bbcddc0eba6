# The ServiceAccount `deployer` can release the Deployment `shop`, read its logs and roll it back,
# and can do as little else as possible.
#
# The full statement, with the pipeline's commands, is in drain.yaml.

# TODO step 2: write the ServiceAccount, a Role and a RoleBinding, and delete this line
