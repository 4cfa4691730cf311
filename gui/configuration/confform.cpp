// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confform.h"

#include "core/clusterconf/corosyncedit.h"
#include "core/clusterconf/elementhelp.h"
#include "core/clusterconf/recipes.h"
#include "core/clusterconf/secretmask.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"
#include "gui/configuration/conftimingline.h"
#include "gui/configuration/formchanges.h"
#include "gui/configuration/formwords.h"

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
using namespace Core;

constexpr qsizetype maxFormElements = 500; // each adds a row, which takes 1 ms to build
constexpr int fieldsPerRow = 2;
constexpr int fieldPadding = 28; // px
constexpr int narrowestField = 64;
constexpr int widestField = 320; // fits an IPv6 address

// The commonly used keys of a section, and those that are set. The version is omitted because it
// has its own field above the page, and the network key because it is a secret.
QStringList keysOf(const ConfElement &section)
{
    static const QHash<QString, QString> usual{
        {u"totem"_s, u"cluster_name transport token consensus"_s},
        {u"nodelist.node"_s, u"name nodeid ring0_addr ring1_addr"_s},
        {u"quorum"_s, u"provider two_node wait_for_all"_s},
        {u"quorum.device"_s, u"model votes"_s},
        {u"quorum.device.net"_s, u"host algorithm tie_breaker"_s},
    };
    QStringList keys = usual.value(section.name).split(u' ', Qt::SkipEmptyParts);
    for (const ConfAttribute &existing : section.attributes) {
        const QString path = section.name + u'.' + existing.name;
        if (path != u"totem.config_version" && path != u"totem.key"
            && !keys.contains(existing.name))
            keys << existing.name;
    }
    return keys;
}
} // namespace

ConfForm::ConfForm(const Theme &theme, QWidget *parent) : QScrollArea(parent), m_theme(theme)
{
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    whenLanguageChanges(this, [this] {
        rebuild();
        fill();
    });
}

void ConfForm::show(std::shared_ptr<const Document> document,
                    const std::optional<QuorumTiming> &timing, bool readOnly)
{
    m_document = std::move(document);
    m_timing = timing;
    m_corosync = false;
    refresh(m_document ? m_document->elements() : QList<ConfElement>(), readOnly);
}

void ConfForm::show(const QString &corosync, bool readOnly)
{
    const CorosyncText conf(corosync);
    m_corosync = true;
    refresh(conf.fault() ? QList<ConfElement>() : conf.elements(), readOnly);
}

void ConfForm::refresh(const QList<ConfElement> &elements, bool readOnly)
{
    const bool changed = readOnly != m_readOnly;
    m_elements = elements;
    m_readOnly = readOnly;
    if (changed || shape() != m_shape)
        rebuild();
    fill();
}

void ConfForm::setSecretsShown(bool shown)
{
    m_secretsShown = shown;
    fill();
}

// The set of fields depends only on the elements and their names.
QString ConfForm::shape() const
{
    if (m_elements.size() > maxFormElements)
        return u"many"_s;
    QString shape;
    for (const ConfElement &element : m_elements)
        shape += element.name + u'\t' + elementIdentifier(element) + u'\t'
            + (m_corosync ? keysOf(element).join(u' ') : QString()) + u'\n';
    return shape;
}

void ConfForm::rebuild()
{
    const QString focused = focusWidget() ? focusWidget()->objectName() : QString();
    const bool hadFocus = focusWidget() && focusWidget()->hasFocus();
    m_shape = shape();
    m_fields.clear();
    m_line = nullptr;
    auto *content = new QWidget;
    content->setObjectName(u"panelText"_s);
    m_box = new QVBoxLayout(content);
    m_box->setContentsMargins(4, 4, 8, 8);
    m_box->setSpacing(8);
    if (m_elements.isEmpty()) {
        m_box->addWidget(
            new QLabel(tr("The file is not well-formed. Fix it in the text editor first.")));
    } else if (m_elements.size() > maxFormElements) {
        m_box->addWidget(new QLabel(
            tr("The form is limited to %1 elements. Use the text editor.").arg(maxFormElements)));
    } else if (m_corosync) {
        addSection({});
        for (int i = 0; i < m_elements.size(); ++i)
            addRow(i, keysOf(m_elements[i]), false);
    } else {
        addGeneralSection();
        addNodes();
        addDevices();
        addQuorumDiskSection();
        addGuests();
    }
    m_box->addStretch();
    setWidget(content);
    if (auto *again = hadFocus ? content->findChild<QWidget *>(focused) : nullptr)
        again->setFocus();
}

void ConfForm::addSection(const QString &title)
{
    if (!title.isEmpty()) {
        auto *label = new QLabel(title);
        label->setFont(m_theme.font(TextSize::Body, true));
        m_box->addWidget(label);
    }
    m_grid = new QGridLayout;
    m_grid->setHorizontalSpacing(8);
    m_grid->setVerticalSpacing(4);
    m_box->addLayout(m_grid);
}

void ConfForm::addRow(int element, const QStringList &attributes, bool removable, int indent)
{
    if (attributes.isEmpty()) // a section that holds sections only
        return;
    const ConfElement &confElement = m_elements.at(element);
    const int row = m_grid->rowCount();
    auto *title = new QLabel(QString(4 * indent, u' ') + formElementName(confElement.name));
    title->setTextFormat(Qt::PlainText);
    if (m_corosync) {
        title->setFont(m_theme.font(TextSize::Body, true));
    } else {
        title->setProperty("role", u"muted"_s);
        title->setToolTip(rendered(helpTextOf(confElement.name)));
    }
    m_grid->addWidget(title, row, 0);
    for (int i = 0; i < attributes.size(); ++i)
        addField(element, attributes[i], row + i / fieldsPerRow, 1 + 2 * (i % fieldsPerRow));
    if (!removable || m_readOnly)
        return;
    QToolButton *remove = linkButton();
    remove->setText(tr("Remove"));
    remove->setAccessibleName(
        tr("Remove %1").arg(confElement.name + u' ' + elementIdentifier(confElement)));
    m_grid->addWidget(remove, row, 20); // after all fields
    connect(remove, &QToolButton::clicked, this,
            [this, element, name = confElement.name, naming = elementIdentifier(confElement)] {
                emit editRequested(documentChange([=](const Document &document) -> QList<TextEdit> {
                    if (!isSameElement(document.elements(), element, name, naming))
                        return {};
                    return {removeElement(document, element)};
                }));
            });
}

void ConfForm::addField(int element, const QString &attribute, int row, int column)
{
    const ConfElement &confElement = m_elements.at(element);
    auto *label = new QLabel(formFieldName(confElement.name, attribute));
    label->setTextFormat(Qt::PlainText);
    label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    const QString gloss
        = m_corosync ? QString() : rendered(helpTextOf(confElement.name, attribute));
    label->setToolTip(Words::joined({attribute, gloss}));
    auto *edit = new QLineEdit;
    edit->setObjectName(QStringLiteral("field/%1/%2").arg(element).arg(attribute));
    edit->setReadOnly(m_readOnly);
    edit->setToolTip(gloss);
    edit->setAccessibleName(QStringLiteral("%1 %2 %3")
                                .arg(confElement.name, elementIdentifier(confElement), attribute)
                                .simplified());
    edit->setAccessibleDescription(gloss);
    m_grid->addWidget(label, row, column);
    m_grid->addWidget(edit, row, column + 1);
    const Field field{element, confElement.name, elementIdentifier(confElement), attribute, edit};
    m_fields << field;
    connect(edit, &QLineEdit::editingFinished, this, [this, field] { commitField(field); });
}

void ConfForm::addButton(const QString &text, Change change)
{
    if (m_readOnly)
        return;
    QToolButton *button = linkButton();
    button->setText(text);
    m_box->addWidget(button, 0, Qt::AlignLeft);
    connect(button, &QToolButton::clicked, this,
            [this, change = std::move(change)] { emit editRequested(change); });
}

// ---- the sections

void ConfForm::addGeneralSection()
{
    addSection(tr("Cluster"));
    addRow(0, {u"name"_s}, false);
    const int cman = m_document->indexOf({u"cman"});
    if (cman >= 0)
        addRow(cman, {u"expected_votes"_s, u"two_node"_s}, false);
    const int totem = m_document->indexOf({u"totem"});
    if (totem >= 0)
        addRow(totem, {u"token"_s, u"consensus"_s}, false);
    else
        addButton(tr("Set the token timeout"),
                  insertElementChange({}, {u"totem"_s, {{u"token"_s, u"54000"_s}}, {}}));
}

void ConfForm::addNodes()
{
    addSection(tr("Nodes"));
    const QList<int> nodes = m_document->all({u"clusternodes", u"clusternode"});
    for (const int node : nodes) {
        addRow(node, {u"name"_s, u"nodeid"_s, u"votes"_s}, false);
        addFencing(node);
    }
    for (const int node : nodes) {
        const QString name = m_document->elements().at(node).value(u"name");
        addButton(tr("Add a fence method to %1").arg(name), addFenceMethodChange(node, name));
    }
}

void ConfForm::addFencing(int node)
{
    for (const int method : m_document->all({u"fence", u"method"}, node)) {
        addRow(method, {u"name"_s}, true, 1);
        for (const int device : m_document->children(method, u"device"))
            addRow(device, {u"name"_s, u"port"_s, u"action"_s, u"delay"_s}, true, 2);
    }
}

void ConfForm::addDevices()
{
    addSection(tr("Fence devices"));
    for (const int device : m_document->all({u"fencedevices", u"fencedevice"}))
        addRow(device, {u"name"_s, u"agent"_s, u"ipaddr"_s, u"login"_s, u"passwd"_s, u"lanplus"_s},
               true);
    addButton(tr("Add a fence device"),
              insertElementChange({u"fencedevices"},
                                  {u"fencedevice"_s,
                                   {{u"agent"_s, u"fence_ipmilan"_s},
                                    {u"name"_s, {}},
                                    {u"ipaddr"_s, {}},
                                    {u"login"_s, {}},
                                    {u"passwd"_s, {}},
                                    {u"lanplus"_s, u"1"_s}},
                                   {}}));
}

void ConfForm::addQuorumDiskSection()
{
    addSection(tr("Quorum disk"));
    const int disk = m_document->indexOf({u"quorumd"});
    if (disk >= 0) {
        addRow(disk, {u"label"_s, u"interval"_s, u"tko"_s, u"votes"_s, u"master_wins"_s}, true);
        m_line = new ConfTimingLine(m_theme);
        m_box->addWidget(m_line);
    } else {
        m_box->addWidget(new QLabel(tr("None. Use the recipe to add one safely.")));
    }
}

void ConfForm::addGuests()
{
    addSection(tr("Guests under HA"));
    for (const int guest : m_document->all({u"rm", u"pvevm"}))
        addRow(guest, {u"vmid"_s, u"autostart"_s, u"domain"_s}, true);
    addButton(tr("Add a guest"),
              insertElementChange({u"rm"},
                                  {u"pvevm"_s, {{u"autostart"_s, u"1"_s}, {u"vmid"_s, {}}}, {}}));
}

// ---- values

// Clearing a field removes its attribute. An unchanged field causes no edit.
void ConfForm::commitField(const Field &field)
{
    const QString value = m_corosync ? field.edit->text().trimmed() : field.edit->text();
    if (m_readOnly || !isSameElement(m_elements, field.element, field.elementName, field.naming)
        || value == m_elements.at(field.element).value(field.attribute))
        return;
    if (m_corosync)
        emit editRequested([field, value](const ConfText &file) {
            const CorosyncText conf(file.text);
            return isSameElement(conf.elements(), field.element, field.elementName, field.naming)
                ? setOrRemoveCorosyncKey(conf, field.element, field.attribute, value)
                : QList<TextEdit>();
        });
    else
        emit editRequested(documentChange([field, value](const Document &document) {
            return isSameElement(document.elements(), field.element, field.elementName,
                                 field.naming)
                ? setOrRemoveAttribute(document, field.element, field.attribute, value)
                : QList<TextEdit>();
        }));
}

void ConfForm::fill()
{
    for (const Field &field : std::as_const(m_fields)) {
        if (field.element >= m_elements.size())
            continue;
        const bool hidden = isSecret(field.attribute) && !m_secretsShown;
        field.edit->setEchoMode(hidden ? QLineEdit::Password : QLineEdit::Normal);
        const QString value = m_elements.at(field.element).value(field.attribute);
        const int text = hidden ? 0 : field.edit->fontMetrics().horizontalAdvance(value);
        field.edit->setMinimumWidth(std::clamp(text + fieldPadding, narrowestField, widestField));
        if (field.edit->text() == value || (field.edit->hasFocus() && field.edit->isModified()))
            continue;
        field.edit->setText(value);
        field.edit->setCursorPosition(0); // else a narrow field hides the start of the value
    }
    if (m_line)
        m_line->show(m_timing);
}

QLineEdit *ConfForm::field(const QString &element, const QString &naming,
                           const QString &attribute) const
{
    for (const Field &field : m_fields) {
        if (field.elementName == element && field.naming == naming && field.attribute == attribute)
            return field.edit;
    }
    return nullptr;
}
} // namespace Gui
