apiVersion: v2
name: real-traefik
version: 1.0.0
description: "Runs the real Traefik on a real node, at a port of that node. It takes the public chart's values, and serves only its dashboard."
