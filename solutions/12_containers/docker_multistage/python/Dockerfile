FROM python:3.13 AS build
RUN python -m venv /opt/venv

# This stays cached until requirements.txt changes.
COPY requirements.txt .
RUN /opt/venv/bin/pip install --no-cache-dir -r requirements.txt

# The same Python version and C library as the build stage, so the compiled driver loads.
FROM python:3.13-slim
RUN apt-get update && apt-get install -y --no-install-recommends libpq5 && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/venv /opt/venv
ENV PATH="/opt/venv/bin:$PATH"
WORKDIR /app
COPY shop.py .
USER 65534:65534
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=3s CMD ["python", "shop.py", "--check"]
CMD ["gunicorn", "--bind", "0.0.0.0:8080", "shop:app"]
