// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/approvalfields.h"

#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QLabel>
#include <QLineEdit>

namespace Gui
{
namespace
{
QLineEdit *field(const char *name, QLabel &label)
{
    auto *made = new QLineEdit;
    made->setObjectName(QString::fromLatin1(name));
    label.setBuddy(made);
    return made;
}
} // namespace

ApprovalFields::ApprovalFields()
    : m_nameLabel(textLabel({}, "body")), m_name(field("typedName", *m_nameLabel)),
      m_reasonLabel(
          worded(textLabel({}, "body"), [] { return tr("Why? The journal keeps the reason"); })),
      m_reason(field("reason", *m_reasonLabel))
{
    for (QLineEdit *edit : {m_name, m_reason})
        connect(edit, &QLineEdit::textChanged, this, &ApprovalFields::typed);
    setLayout(inColumn({m_nameLabel, m_name, m_reasonLabel, m_reason}, 4));
}

void ApprovalFields::ask(const Core::Confirmation &wanted)
{
    m_wanted = wanted;
    const bool name = wanted.kind == Core::ConfirmationKind::TypeName;
    m_nameLabel->setText(tr("To confirm, type “%1”").arg(wanted.expected));
    m_nameLabel->setVisible(name);
    m_name->setVisible(name);
    m_reasonLabel->setVisible(wanted.reason);
    m_reason->setVisible(wanted.reason);
    setVisible(name || wanted.reason);
}

void ApprovalFields::forgetName()
{
    m_name->clear();
}

Core::Approval ApprovalFields::approval() const
{
    return {m_name->text(), m_reason->text().trimmed()};
}

QLineEdit *ApprovalFields::missing() const
{
    if (m_wanted.kind == Core::ConfirmationKind::TypeName && m_name->text() != m_wanted.expected)
        return m_name;
    return m_wanted.reason && m_reason->text().trimmed().isEmpty() ? m_reason : nullptr;
}

void ApprovalFields::pointOut(QLineEdit *field)
{
    if (field)
        field->setFocus();
    for (QLineEdit *edit : {m_name, m_reason})
        setStyleProperty(*edit, "wanted", edit == field);
}
} // namespace Gui
