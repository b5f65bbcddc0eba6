name: Rollback

# TODO step 5: deploy the input `digest` to production (rule 6 in ci.yml)
