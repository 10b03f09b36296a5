from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = """
options:
  server:
    description: The server's URL, or the URLs of a cluster with commas between them. The default is E(TRIMTAB_SERVER).
    type: str
  token:
    description: The token of a service account. The default is E(TRIMTAB_TOKEN).
    type: str
  ca_file:
    description: A PEM file with the CA certificates that verify the server. The default is E(TRIMTAB_CA_FILE).
    type: path
  cert_file:
    description: A PEM file with a client certificate, if the server requires one. The default is E(TRIMTAB_CERT_FILE).
    type: path
  key_file:
    description: A PEM file with the key of that certificate. The default is E(TRIMTAB_KEY_FILE).
    type: path
"""
