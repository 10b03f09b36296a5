# shellcheck shell=bash disable=SC2154
# `./trimtab package` and `./trimtab install`. Needs the variables and functions of ./trimtab.

# All of Java SE, since plugins may use it; what the libraries need beyond it; and jcmd and Flight Recorder for operators.
runtime_modules=java.se,jdk.charsets,jdk.crypto.cryptoki,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.management.agent
runtime_modules+=,jdk.management.jfr,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs
# The other security providers that the JDK is set up with. For a missing one, Java searches the class path and starts BouncyCastle's.
runtime_modules+=,java.smartcardio,jdk.security.jgss

version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$home/pom.xml")
name=trimtab-$version-$(uname -s | tr '[:upper:]' '[:lower:]')-$(uname -m)
staged=$home/target/distribution/$name

# Copies jar $1 into folder $2, with the libraries that its manifest names: the folder lib may still have those of earlier builds.
copy_program() (
    scratch=$(mktemp -d)
    trap 'rm -rf "$scratch"' EXIT
    (cd "$scratch" && "$JAVA_HOME/bin/jar" -xf "$1" META-INF/MANIFEST.MF)
    read -r -a libraries <<<"$(tr -d '\r' <"$scratch/META-INF/MANIFEST.MF" |
        awk '/^ / { printf "%s", substr($0, 2); next } { printf "\n%s", $0 }' | sed -n 's/^Class-Path: //p')"
    cd "${1%/*}" || exit
    cp "$1" "$2"
    cp "${libraries[@]}" "$2/lib"
)

# Puts the runtime, the jars and the start script into folder $1.
stage_programs() {
    local root=$1 log=$home/target/package.log jar
    mkdir -p "$root/bin" "$root/app/lib"
    printf 'linking the Java runtime\n' >&2
    "$JAVA_HOME/bin/jlink" --add-modules "$runtime_modules" --no-header-files --no-man-pages --generate-cds-archive \
        --output "$root/runtime" >"$log" 2>&1 || fail "jlink failed: $(cat "$log")"
    for jar in "$cli_jar" "$server_jar" "$demo_jar" "$sd_core_jar" "$model_tools_jar"; do
        copy_program "$jar" "$root/app"
    done
    cp "$distribution/bin/trimtab" "$root/bin"
    cp "$distribution"/{launch.sh,layout.sh,server.options} "$root/app"
}

# Makes the caches of the programs in folder $1.
stage_caches() (
    root=$1
    log=$home/target/package.log
    printf 'preparing quick starts\n' >&2
    # shellcheck source=/dev/null # from here on the variables name the copies
    . "$root/app/layout.sh"
    unset TRIMTAB_JAVA_OPTIONS
    { cache_cli && cache_versions && cache_server; } >>"$log" 2>&1 </dev/null || fail "the packaged program does not run; see $log"
)

# The templates of `trimtab new-adapter`, without what a build or a trial has left in them.
stage_templates() {
    mkdir -p "$staged"/app/examples/{adapter,python-adapter}
    cp -R "$home"/examples/adapter/{README.md,pom.xml,hosts.yang,src} "$staged/app/examples/adapter"
    cp "$home"/examples/python-adapter/*.{md,py,txt,yang} "$staged/app/examples/python-adapter"
}

stage_clients() {
    local client log
    printf 'building the clients\n' >&2
    for client in ansible python typed; do
        log=$home/target/package-$client.log
        "$distribution/clients.sh" "$staged/client" "$client" >"$log" 2>&1 </dev/null ||
            printf 'trimtab: the %s client is left out; the reason is in %s\n' "$client" "$log" >&2
    done
    mkdir "$staged/examples/slice-rate"
    cp -R "$home"/examples/slice-rate/{pom.xml,src} "$staged/examples/slice-rate"
}

# Makes the folder $staged, which is what gets installed. Its programs are kept as long as nothing has been built since.
stage() {
    local mark=$home/target/distribution/staged
    [ -e "$home/portal/target/site/portal/index.html" ] ||
        fail "the build made no portal; the line that begins with 'portal:' in $home/target/build.log says why"
    if [ ! -d "$staged" ] || [ "$(cat "$mark" 2>/dev/null)" != "$JAVA_HOME" ] || [ "$built" -nt "$mark" ] ||
        [ -n "$(find "$distribution"/{bin,*.sh,server.options} "$JAVA_HOME/release" "$cli_jar" -newer "$mark" -print -quit)" ]; then
        rm -rf "$home/target/distribution"
        stage_programs "$staged"
        stage_caches "$staged"
        printf 'building the adapter kit\n' >&2
        "$distribution/kit.sh" "$staged/maven" >>"$home/target/package.log" 2>&1 ||
            fail "the adapter kit cannot be built; see $home/target/package.log"
        printf '%s\n' "$JAVA_HOME" >"$mark"
    fi
    rm -rf "$staged"/{docs,yang,proto,deploy,policy,workflow,examples,client,app/manual,app/examples}
    mkdir -p "$staged"/{policy,workflow,examples,proto/src/main}
    cp -R "$home"/{README.md,CHANGELOG.md,CONTRIBUTING.md,SECURITY.md,LICENSE,docs,yang,deploy} "$staged"
    cp -R "$home/proto/src/main/proto" "$staged/proto/src/main" # where the links in docs/ lead
    cp -R "$home/workflow/library" "$staged/workflow"
    cp "$home"/server/access/src/{{main,test}/rego/trimtab/*.rego,main/resources/policy/data.json} "$staged/policy"
    cp -R "$home"/examples/{cluster,policy,services,simulated-core} "$staged/examples"
    stage_templates
    stage_clients
    "$home/distribution/manual/build.sh" "$staged/app/manual" ||
        printf 'trimtab: the portal will have no link to the manual; its pages are in docs/\n' >&2
    chmod -R u+w,go-w,a+rX "$staged"
}

# pack FOLDER ARCHIVE [OPTION...]: the options are those of tar.
pack() {
    local owner=(--owner=0 --group=0)
    [[ $(tar --version) == *GNU* ]] || owner=(--uid 0 --gid 0)
    tar -C "${1%/*}" "${owner[@]}" --numeric-owner "${@:3}" -cf "$2" "${1##*/}"
}

package() {
    local archive=$home/target/$name.tar.gz
    stage
    pack "$staged" "$archive.new" -z
    mv -f "$archive.new" "$archive"
    # shellcheck source=distribution/artifacts.sh
    . "$distribution/artifacts.sh"
    make_artifacts "$archive"
    printf '%s\n' "$archive"
}

# Refuses a prefix $1 that cannot be written, or where something else has Trimtab's names.
check_prefix() {
    local folder=$1/lib/trimtab link=$1/bin/trimtab
    if ! (umask 022 && mkdir -p "$1/bin" "$1/lib") || [ ! -w "$1/bin" ] || [ ! -w "$1/lib" ]; then
        fail "cannot write to $1/bin and $1/lib; choose a prefix of your own, such as ~/.local"
    fi
    [ ! -e "$folder" ] || [ -e "$folder/app/trimtab-server.jar" ] || fail "$folder exists and is no installation of Trimtab"
    if [ -e "$link" ] || [ -L "$link" ]; then
        [ "$(readlink "$link")" = ../lib/trimtab/bin/trimtab ] || fail "$link exists and is not from an installation of Trimtab"
    fi
}

# Installs into prefix $1. An earlier installation is replaced as a whole, so that none of its jars and caches stays.
install_into() {
    local folder=$1/lib/trimtab work entry
    stage
    for entry in "$folder"/* "$folder"/.[!.]* "$folder"/policy/* "$folder"/examples/{,cluster/,policy/,services/,simulated-core/}*; do
        [ ! -e "$entry" ] || [ -e "$staged/${entry#"$folder"/}" ] ||
            fail "$entry is not part of Trimtab and would be deleted with the earlier installation; move it away"
    done
    work=$(mktemp -d "$1/lib/.trimtab.XXXXXX")
    # With tar the files keep their times, which say that the caches are valid, and belong to who installs them.
    mkdir -m 755 "$work/new"
    tar -C "$staged" -cf - . | tar -C "$work/new" --no-same-owner -xpf - || { rm -rf "$work"; fail "cannot copy to $1/lib"; }
    if [ -e "$folder" ]; then
        chmod -R u+w "$folder"
        mv "$folder" "$work/old"
    fi
    mv "$work/new" "$folder"
    rm -rf "$work"
    ln -sfn ../lib/trimtab/bin/trimtab "$1/bin/trimtab"
    printf 'installed Trimtab %s: %s\n' "$version" "$1/bin/trimtab"
}
