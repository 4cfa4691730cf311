#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints "SCOPE KEY VALUE OWNER", separated by tabs, for each cluster option, meta-attribute and fence
# parameter, and for each kind of element among the resources and constraints.
# Pacemaker writes one element per line. Only the keys in $valued come with their value, which for
# any other key might be a password.
#
# Inputs: cib valued
echo "== settings"
printf '%s\n' "$cib" | awk -v valued=" $valued " '
function attribute(name) {
  if (!match($0, " " name "=\"[^\"]*\"")) return ""
  return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
}
function report(scope, key, owner) {
  print scope "\t" key "\t" (index(valued, " " key " ") ? attribute("value") : "") "\t" owner
}
/^ *<!--/ { inComment = 1 }
inComment { inComment = ($0 !~ /-->/); next }
/^ *<\// { depth--; next }
!/^ *<[a-z]/ { next }
{
  name = $1
  gsub(/[<>\/]/, "", name)
  parent = names[depth]
  if (parent == "configuration") section = name
  isResource = name ~ /^(primitive|template|group|clone|master|bundle)$/
  owner = isResource ? attribute("id") : owners[depth]
  key = name == "nvpair" ? attribute("name") : ""
  if (key == "") {
    if (name != section && (section == "resources" || section == "constraints") && !seen[name]++)
      report("cib-element", name, "")
  } else if (section == "crm_config") {
    report("cluster-option", key, "")
  } else if (parent == "meta_attributes" && section != "alerts") {
    report(section == "op_defaults" || names[depth - 1] == "op" ? "operation-option" : "meta-attribute", key, owner)
  } else if (section == "resources" && key ~ /^pcmk_/) {
    report("fence-parameter", key, owner)
  }
  if ($0 !~ /\/> *$/) {
    names[++depth] = name
    owners[depth] = owner
  }
}'
