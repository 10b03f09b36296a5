# shellcheck shell=bash disable=SC2034,SC2154
# Where things are in the installation in the folder $root, for launch.sh.
java=$root/runtime/bin/java
launcher=$root/bin/trimtab
distribution=$root/app
manual=$root/app/manual
cli_jar=$root/app/trimtab-cli.jar
server_jar=$root/app/trimtab-server.jar
demo_jar=$root/app/trimtab-demo.jar
sd_core_jar=$root/app/trimtab-sd-core.jar
model_tools_jar=$root/app/trimtab-model-tools.jar
