#!/usr/bin/env bash
# Runs a command in an environment where cargo can link Windows programs, and where Wine has a Windows Rust
# toolchain on its PATH. Sets everything up on first use, in the same cache directory as with-rust.sh.
#
# Usage: with-wine.sh cargo build --target x86_64-pc-windows-msvc
#        with-wine.sh wine rustc --version
#
# Microsoft's linker and libraries aren't redistributable, so this script substitutes LLD, import libraries
# generated from Wine's DLLs, and the startup code in runtime/.
set -euo pipefail
version=1.93.1
here=$(dirname "$(realpath "$0")")

if [ "${1:-}" != --inner ]; then
    for tool in wine wineserver x86_64-w64-mingw32-gcc dpkg; do
        if ! command -v "$tool" >/dev/null; then
            echo "$tool was not found. This check needs Debian or Ubuntu with the following packages:" >&2
            echo "    apt-get install --no-install-recommends wine wine64 wine64-preloader gcc-mingw-w64-x86-64-win32" >&2
            exit 1
        fi
    done
    exec "$here/with-rust.sh" "$0" --inner "$@"
fi
shift

cache=$BACKLINGS_CROSS_CACHE
sdk=$cache/sdk
llvm=$cache/rust/lib/rustlib/x86_64-unknown-linux-gnu/bin

export CARGO_TARGET_DIR=$cache/target WINEPREFIX=$cache/prefix WINEDEBUG=-all
# Don't offer to download Mono or Gecko, add desktop menu entries, or start a debugger after a crash.
export WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe,winedbg.exe=
export WINEPATH="Z:${cache//\//\\}\\win\\Library\\bin;Z:${sdk//\//\\}"
export CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_LINKER=rust-lld CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUNNER=wine
# LLD reads extra arguments from _LINK_. These settings also stop rustc and LLD from searching for Visual
# Studio, which hangs under Wine.
export VCINSTALLDIR='C:\none'
export _LINK_="/vctoolsdir:C:/none /winsdkdir:C:/none \"/libpath:$sdk\" \"/libpath:Z:$sdk\""

# Usage: import_library NAME DLL < exported names
import_library() {
    { printf 'LIBRARY %s\nEXPORTS\n' "$2"; cat; } >"$1.def"
    "$llvm/rust-lld" -flavor link /lib /machine:x64 "/def:$1.def" "/out:$1.lib"
}

build_sdk() {
    mkdir -p "$sdk"
    cd "$sdk"
    local dlls name
    dlls=$(dirname "$(dpkg -L libwine | grep 'x86_64-windows/kernel32.dll$')")
    for name in advapi32 bcrypt cfgmgr32 dbghelp gdi32 kernel32 msimg32 ntdll ole32 opengl32 shell32 \
        ucrtbase user32 userenv ws2_32 winspool.drv; do
        [[ $name == *.* ]] || name+=.dll
        "$llvm/llvm-readobj" --coff-exports "$dlls/$name" | awk '$1 == "Name:" && $2 ~ /^[A-Za-z_][A-Za-z0-9_]*$/ { print $2 }' |
            import_library "${name%.*}" "$name"
    done
    printf '%s\n' WaitOnAddress WakeByAddressAll WakeByAddressSingle |
        import_library synchronization api-ms-win-core-synch-l1-2-0.dll

    x86_64-w64-mingw32-gcc -O1 -fno-builtin -c "$here"/runtime/{common,exe,dll}.c
    "$llvm/rust-lld" -flavor link /lib /out:msvcrt.lib common.o exe.o dll.o ucrtbase.lib
    cp "$cache/win/Library/lib/rustlib/x86_64-pc-windows-msvc/bin/rust-lld.exe" link.exe
    x86_64-w64-mingw32-gcc -O1 -shared "$here/runtime/bcryptprimitives.c" -ladvapi32 -o bcryptprimitives.dll
}

(
    flock 9
    if [ "$(cat "$cache/win/installed" 2>/dev/null)" != "$version" ]; then
        rm -rf "$cache/win"
        micromamba create -y -q -p "$cache/win" -c conda-forge --platform win-64 "rust=$version" >&2
        echo "$version" >"$cache/win/installed"
    fi
    inputs=$(cat "$here/with-wine.sh" "$here"/runtime/*.c | sha256sum)
    if [ "$(cat "$sdk/installed" 2>/dev/null)" != "$inputs" ]; then
        build_sdk >&2
        echo "$inputs" >"$sdk/installed"
    fi
    # Wine's background processes would otherwise inherit the command's output and keep it open. They exit a
    # minute after the last Windows program does.
    mkdir -p "$WINEPREFIX"
    if wineserver -p60 </dev/null >/dev/null 2>&1 9>&-; then
        wine wineboot </dev/null >"$cache/wineboot.log" 2>&1 9>&- || { cat "$cache/wineboot.log" >&2; exit 1; }
    fi
    cp -u "$sdk/bcryptprimitives.dll" "$WINEPREFIX/drive_c/windows/system32/"
) 9>"$cache/wine.lock"

exec "$@"
