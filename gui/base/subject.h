// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/subject.h"

#include <QObject>

namespace Gui
{
using Core::guestSubject;
using Core::linkKey;
using Core::linkSubject;
using Core::machineSubject;
using Core::resourceSubject;
using Core::Subject;
using Core::SubjectKind;

// The selection shared by the topology, the tree, the tables and the inspector.
class Selection : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    const Subject &subject() const { return m_subject; }
    void select(const Subject &subject);

signals:
    void changed(const Gui::Subject &subject);

private:
    Subject m_subject;
};
} // namespace Gui
