# The module in ./modules/network, for step 3.
