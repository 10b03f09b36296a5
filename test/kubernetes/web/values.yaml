kind: Deployment
image: localhost:5000/busybox:1
script: exec busybox httpd -f -p 8080
memory: 32Mi
probe: true
