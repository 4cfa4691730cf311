// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/edit.h"
#include "core/clusterconf/lint.h"
#include "core/clusterconf/numbers.h"

#include <QHash>

namespace Core
{
// The input and the results of the cluster.conf rules. Each run of lint() has its own.
class LintSheet
{
public:
    LintSheet(const Document &read, const LintContext &known);

    const Document &document;
    const LintContext &context;
    const QList<int> nodes; // indexes of <clusternode>
    const QList<int> devices; // indexes of <fencedevice>
    QList<Finding> findings;

    const ConfElement &at(int element) const { return document.elements().at(element); }
    QString nameOf(int element) const { return at(element).value(u"name"); }
    QList<int> all(const QList<QStringView> &path) const { return document.all(path); }
    // The range of the attribute, or of the tag if the attribute is missing.
    TextRange place(int element, QStringView attribute = {}) const;
    std::optional<int> number(int element, QStringView attribute) const;
    // Like atoi() in the daemons: a non-numeric value is 0.
    bool isOn(int element, QStringView attribute) const;
    // A device's value as fenced passes it to the agent: <fencedevice> overrides <device>.
    QString deviceValue(int use, QStringView attribute) const;
    int deviceNamed(const QString &name) const; // index of the first such <fencedevice>, or -1
    int deviceOf(int use) const; // the <fencedevice> that a <device> names, or -1
    // Every <device> in the document that refers to this device.
    QList<int> usesOfDevice(int device) const { return m_uses.value(nameOf(device)); }
    QList<int> methodsOf(int node) const { return document.all({u"fence", u"method"}, node); }
    QList<int> deviceUsesOfMethod(int method) const { return document.children(method, u"device"); }
    int votesOf(int node) const { return number(node, u"votes").value_or(1); }

    // `source` is the reference that the rule is based on.
    void addIssue(const char *id, Severity severity, TextRange place, const char *source,
                  Message text, Message reason = {}, std::optional<Fix> fix = {});

    // A fix that sets one attribute. A missing section is created in front of `before`.
    Fix setting(int element, const QString &name, const QString &value) const;
    Fix setting(const QString &section, const QString &name, const QString &value,
                int before = -1) const;
    Fix attributeRemovalFix(int element, const QString &name) const;

private:
    QHash<QString, int> m_devices; // <fencedevice> by name
    QHash<QString, QList<int>> m_uses; // <device> by name
};

// Reasons shared by many rules.
Message cmanWillNotStart();
Message qdiskdWillNotStart();
} // namespace Core
