apiVersion: v2
name: shop
version: RELEASE.0.0
