apiVersion: v2
name: simulated-core
description: Trimtab's simulator of SD-Core, behind the Services that SD-Core's chart has. It has no login, and carries no traffic.
version: 1.0.0
