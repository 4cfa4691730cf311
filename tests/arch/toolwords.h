// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

// The tools of Proxmox VE 3 (cman, rgmanager and their commands) may be named only in that stack's
// folders. A concept that all stacks share has one name everywhere, and messages get the tool's
// name from ClusterKind (core/model/prediction/clusterkind.h).
namespace Arch
{
using namespace Qt::StringLiterals;

struct Exemption {
    QString part; // a folder, or a source file without its extension
    QString why;
};

inline const QList<Exemption> toolNameExemptions{
    {u"core/stack/pve3"_s, u"that kind of cluster"_s},
    {u"core/setup/pve3"_s, u"its setup"_s},
    {u"core/stack/corosync/corosyncprobes"_s, u"where cman is, its corosync is not asked"_s},
    {u"core/parse"_s, u"what those commands print"_s},
    {u"core/clusterconf"_s, u"cluster.conf and its rules"_s},
    {u"gui/configuration"_s, u"the editor of cluster.conf"_s},
    {u"gui/training"_s, u"exercises, with what is typed on the training cluster"_s},
    // These names are fixed, because other programs and older audit logs use them.
    {u"core/ctl"_s, u"arguments and keys of binomectl"_s},
    {u"core/plan/verbs"_s, u"the actions in a journal, and on the command line"_s},
};

// Released ids of findings, which the plans of every stack use.
inline const QList<QString> releasedNames{u"\"votes.cman\""_s, u"\"migrate.rgmanager\""_s,
                                          u"\"cman.halfjoined\""_s, u"qdisk.poll"_s};

// Returns one message per line that names such a tool outside the allowed folders.
QList<QString> checkToolWords(const QString &file, const QString &text);
} // namespace Arch
