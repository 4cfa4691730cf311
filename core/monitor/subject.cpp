// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/subject.h"

namespace Core
{
Subject machineSubject(const NodeName &name)
{
    return {SubjectKind::Machine, name.text()};
}

Subject guestSubject(int id)
{
    return {SubjectKind::Guest, QString::number(id)};
}

Subject resourceSubject(const ResourceName &name)
{
    return {SubjectKind::Resource, name.text()};
}

Subject linkSubject(const Link &link)
{
    if (link.kind == LinkKind::Replication)
        return resourceSubject(link.resource);
    return {SubjectKind::Link, linkKey(link)};
}

QString linkKey(const Link &link)
{
    return QStringLiteral("%1|%2|%3|%4")
        .arg(int(link.kind))
        .arg(link.a.text(), link.b.text(), link.resource.text());
}
} // namespace Core
