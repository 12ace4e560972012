#!/bin/sh
# Makes anew from the .proto files beside this script the Swift messages, and the tables of fields of the
# independent verifiers. Needs python3, protoc, and protoc-gen-swift of the swift-protobuf version that
# Package.swift names, all on the PATH.
set -eu
cd "$(dirname "$0")"
protoc --swift_out=../Core/Wire --swift_opt=Visibility=Package --swift_opt=UseAccessLevelOnImports=true ./*.proto
python3 make-fields.py
