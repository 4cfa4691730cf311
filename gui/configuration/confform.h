// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/edit.h"
#include "core/clusterconf/lint.h"
#include "gui/base/theme.h"

#include <QScrollArea>

#include <functional>
#include <memory>

class QGridLayout;
class QLineEdit;
class QVBoxLayout;

namespace Gui
{
class ConfTimingLine;

// Shows the file as a form. For cluster.conf: the nodes and their fencing, fence devices, quorum
// disk, totem and HA guests. For corosync.conf: one row per section, with the keys that are set and
// the commonly used ones. The form holds no text: it emits each change as edits, so that the rest
// of the file keeps its formatting. Main thread.
class ConfForm : public QScrollArea
{
    Q_OBJECT
public:
    // Computes the edits for the current file; empty if the change no longer applies.
    using Change = std::function<QList<Core::TextEdit>(const Core::ConfText &)>;

    explicit ConfForm(const Theme &theme, QWidget *parent = nullptr);
    // `document` is null if the text is not well-formed; the form is then empty.
    void show(std::shared_ptr<const Core::Document> document,
              const std::optional<Core::QuorumTiming> &timing, bool readOnly);
    void show(const QString &corosync, bool readOnly);
    void setSecretsShown(bool shown);

    // The field for an attribute of an element, such as field("fencedevice", "ipmi1", "ipaddr"), or
    // of a section, such as field("nodelist.node", "node2", "ring0_addr"); null if there is none.
    // `naming` is the element's name or vmid, or empty if it has none.
    QLineEdit *field(const QString &element, const QString &naming, const QString &attribute) const;

signals:
    void editRequested(const Gui::ConfForm::Change &change);

private:
    struct Field {
        int element = 0;
        QString elementName;
        QString naming;
        QString attribute;
        QLineEdit *edit = nullptr;
    };
    void refresh(const QList<Core::ConfElement> &elements, bool readOnly);
    void rebuild();
    void addSection(const QString &title); // an empty title adds no heading
    void addRow(int element, const QStringList &attributes, bool removable, int indent = 0);
    void addField(int element, const QString &attribute, int row, int column);
    void addButton(const QString &text, Change change);
    void addGeneralSection();
    void addNodes();
    void addFencing(int node);
    void addDevices();
    void addQuorumDiskSection();
    void addGuests();
    void commitField(const Field &field);
    void fill();
    QString shape() const; // identifies the set of fields, ignoring their values

    const Theme &m_theme;
    bool m_corosync = false;
    QList<Core::ConfElement> m_elements; // empty if the text is not well-formed
    std::shared_ptr<const Core::Document> m_document; // cluster.conf only
    std::optional<Core::QuorumTiming> m_timing;
    bool m_readOnly = false;
    bool m_secretsShown = false;
    QString m_shape;
    QList<Field> m_fields;
    QVBoxLayout *m_box = nullptr;
    QGridLayout *m_grid = nullptr;
    ConfTimingLine *m_line = nullptr;
};
} // namespace Gui
