FROM python:3.13-slim
WORKDIR /app
COPY *.py ./
COPY migrations ./migrations
RUN mkdir /data && chown 10001 /data

# 127.0.0.1 can't be reached from outside the container.
ENV HOST=0.0.0.0 PORT=8080 DATA_DIR=/data
EXPOSE 8080

# Kubernetes can only verify that a user isn't root if it is a number.
USER 10001

# The exec form starts Python without a shell, so it receives SIGTERM itself.
CMD ["python3", "main.py"]
