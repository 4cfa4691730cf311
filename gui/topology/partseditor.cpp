// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/partseditor.h"

#include "core/clusterconf/powerstrips.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QInputDialog>
#include <QMenu>
#include <QPushButton>

namespace Gui
{
using Core::Part;
using Core::PartKind;

QString attachedDeviceName(const Core::PartUser &attachedDevice)
{
    return attachedDevice.bmc ? PartsEditor::tr("BMC of %1").arg(attachedDevice.machine.text())
                              : attachedDevice.machine.text();
}

QString menuText(QString plainText)
{
    return plainText.replace(u'&', QStringLiteral("&&"));
}

PartsEditor::PartsEditor(QWidget &window)
    : QObject(&window), m_window(window), m_undo(new QAction(&window))
{
    m_undo->setShortcut(QKeySequence::Undo);
    m_undo->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_undo->setEnabled(false);
    window.addAction(m_undo);
    connect(m_undo, &QAction::triggered, this, &PartsEditor::undo);
    retranslate();
}

void PartsEditor::begin()
{
    m_before.clear();
    m_drawn = {};
    m_undo->setEnabled(false);
}

void PartsEditor::show(const Core::ClusterSnapshot &snapshot)
{
    m_drawn = Core::DrawnParts(snapshot, m_drawn);
    m_strips = snapshot.configuration ? Core::powerStripsOf(*snapshot.configuration)
                                      : QMap<Core::NodeName, QStringList>();
    m_attachableDevices.clear();
    const bool bmcs = Core::kindOf(snapshot).fencesByBmc();
    for (const Core::Machine &machine : snapshot.machines) {
        m_attachableDevices << Core::PartUser{machine.name, false};
        if (bmcs && machine.kind == Core::MachineKind::Node)
            m_attachableDevices << Core::PartUser{machine.name, true};
    }
}

// Mentions the BMC if it would be lost with its node.
QString PartsEditor::deviceLabel(const Part &part, const Core::PartUser &attachedDevice) const
{
    const Core::PartUser bmc{attachedDevice.machine, true};
    const bool together = !attachedDevice.bmc && m_attachableDevices.contains(bmc)
        && m_drawn.isAttachedTo(part, bmc) && !m_drawn.consumersOf(part).contains(bmc);
    return together ? tr("%1 and its BMC").arg(attachedDeviceName(attachedDevice))
                    : attachedDeviceName(attachedDevice);
}

// ---- menus

void PartsEditor::fill(QMenu &menu)
{
    menu.addAction(tr("Add a power supply"), this, [this] { add(PartKind::Supply); });
    menu.addAction(tr("Add a switch"), this, [this] { add(PartKind::Switch); });
    QStringList strips;
    for (const QStringList &names : std::as_const(m_strips))
        strips << names;
    strips.removeDuplicates();
    const bool known = std::all_of(strips.cbegin(), strips.cend(), [this](const QString &name) {
        return m_drawn.parts().contains(Part{PartKind::Supply, name});
    });
    if (!known)
        menu.addAction(menuText(tr("Add the PDUs used for fencing: %1").arg(strips.join(u", "))),
                       this, &PartsEditor::addConfiguredPdus);
    menu.addSeparator();
    for (const Part &part : m_drawn.parts())
        fill(*menu.addMenu(menuText(part.name)), part);
    menu.addSeparator();
    menu.addAction(m_undo);
}

void PartsEditor::fill(QMenu &menu, const Part &part)
{
    fillPartUsers(menu, part);
    menu.addSeparator();
    menu.addAction(tr("Rename…"), this, [this, part] { promptForName(part); });
    menu.addAction(tr("Remove"), this, [this, part] {
        Core::DrawnParts next = m_drawn;
        next.remove(part);
        commitEdit(next, part);
    });
}

void PartsEditor::fillPartUsers(QMenu &menu, const Part &part)
{
    const QList<Core::PartUser> listed = m_drawn.consumersOf(part);
    for (const Core::PartUser &attachedDevice : std::as_const(m_attachableDevices)) {
        QAction *action = menu.addAction(attachedDeviceName(attachedDevice));
        const bool on = m_drawn.isAttachedTo(part, attachedDevice);
        action->setCheckable(true);
        action->setChecked(on);
        action->setEnabled(!on || listed.contains(attachedDevice)); // else implied by its node
        connect(action, &QAction::triggered, this, [this, part, attachedDevice, on] {
            const std::optional<Part> here(part);
            drop(attachedDevice, on ? here : std::nullopt, on ? std::nullopt : here);
        });
    }
}

// ---- changes

// Names the part with the first unused letter, as in "Power supply A".
void PartsEditor::add(PartKind kind)
{
    const QString pattern = kind == PartKind::Supply ? tr("Power supply %1") : tr("Switch %1");
    Part part{kind, {}};
    char16_t letter = u'A';
    do {
        part.name = pattern.arg(QChar(letter++));
    } while (m_drawn.parts().contains(part));
    Core::DrawnParts next = m_drawn;
    next.add(part);
    commitEdit(next, part);
}

void PartsEditor::addConfiguredPdus()
{
    Core::DrawnParts next = m_drawn;
    Part last;
    for (auto strips = m_strips.cbegin(); strips != m_strips.cend(); ++strips) {
        for (const QString &name : *strips)
            next.attachToPart({strips.key(), false}, last = {PartKind::Supply, name});
    }
    commitEdit(next, last);
}

// An invalid name is reported as it is typed, and disables OK.
void PartsEditor::promptForName(const Part &part)
{
    auto *dialog = new QInputDialog(&m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Rename %1").arg(part.name));
    dialog->setLabelText(tr("Name"));
    dialog->setTextValue(part.name);
    connect(dialog, &QInputDialog::textValueChanged, this,
            [this, dialog, part](const QString &name) {
                const Core::Expected<void> renamed = Core::DrawnParts(m_drawn).rename(part, name);
                dialog->setLabelText(renamed ? tr("Name") : Core::rendered(renamed.error().what));
                if (auto *buttons = dialog->findChild<QDialogButtonBox *>())
                    buttons->button(QDialogButtonBox::Ok)->setEnabled(renamed.has_value());
            });
    connect(dialog, &QInputDialog::textValueSelected, this, [this, part](const QString &name) {
        Core::DrawnParts next = m_drawn;
        if (next.rename(part, name))
            commitEdit(next, {part.kind, name.simplified()});
    });
    dialog->open();
    for (auto *button : dialog->findChildren<QPushButton *>())
        button->setIcon({}); // buttons have no icons in this application
}

void PartsEditor::drop(const Core::PartUser &dragged, const std::optional<Part> &from,
                       const std::optional<Part> &to)
{
    if (from == to)
        return;
    // A BMC is a separate device only on clusters that fence through it.
    const Core::PartUser attachedDevice{dragged.machine,
                                        dragged.bmc && m_attachableDevices.contains(dragged)};
    Core::DrawnParts next = m_drawn;
    if (to)
        next.attachToPart(attachedDevice, *to);
    if (from && (!to || to->kind == from->kind)) // dropping on a switch keeps the power supply
        next.detachFromPart(attachedDevice, *from);
    commitEdit(next, to ? *to : *from);
}

void PartsEditor::commitEdit(const Core::DrawnParts &next, const Part &touched)
{
    if (next == m_drawn)
        return;
    m_before << std::pair(std::exchange(m_drawn, next), touched);
    m_undo->setEnabled(true);
    emit changed(touched);
}

void PartsEditor::undo()
{
    while (!m_before.isEmpty()) {
        const auto [before, touched] = m_before.takeLast();
        m_undo->setEnabled(!m_before.isEmpty());
        if (before == m_drawn) // the edit was refused
            continue;
        m_drawn = before;
        return emit changed(touched);
    }
}

void PartsEditor::retranslate()
{
    m_undo->setText(tr("Undo"));
}
} // namespace Gui
