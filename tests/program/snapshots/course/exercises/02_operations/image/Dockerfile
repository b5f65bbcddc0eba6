# Start from an empty image.
