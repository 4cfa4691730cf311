// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/repairfollowup.h"

#include "core/action/splitbrain/dismissplans.h"
#include "core/action/splitbrain/restoreplan.h"
#include "gui/base/widgets.h"

#include <QFormLayout>
#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
QWidget *followUpCard(std::initializer_list<LayoutEntry> parts)
{
    auto *frame = new QFrame;
    frame->setObjectName(u"panelCard"_s);
    frame->setLayout(vbox(parts, 8, {16, 12, 16, 12}));
    return frame;
}

QPushButton *followUpButton(const QString &name, const QString &text)
{
    auto *button = new QPushButton(text);
    button->setObjectName(name);
    button->setAutoDefault(false);
    return button;
}

QLayout *versionTable(const RepairFollowUp::Copy &copy, QLineEdit *folder)
{
    const Core::SavedVersion &version = copy.version;
    QStringList files;
    for (const Core::SavedVolume &volume : version.volumes())
        files << volume.file;
    files.removeAll(QString());
    auto *table = new QFormLayout;
    const auto addRow = [table](const QString &name, const QString &value) {
        QLabel *label = textLabel(name, "muted");
        label->setWordWrap(false);
        QLabel *text = textLabel(value);
        text->setTextInteractionFlags(Qt::TextSelectableByMouse);
        table->addRow(label, text);
    };
    addRow(RepairFollowUp::tr("Saved version"),
           RepairFollowUp::tr("from %1, saved on %2")
               .arg(version.node.text(), Core::formatLocalDateTime(version.savedAt())));
    addRow(RepairFollowUp::tr("Current version"), Core::rendered(copy.current));
    addRow(RepairFollowUp::tr("Files"), files.join(u'\n'));
    QLabel *folderLabel = textLabel(RepairFollowUp::tr("Save current version in"), "muted");
    folderLabel->setWordWrap(false);
    folderLabel->setBuddy(folder);
    table->addRow(folderLabel, folder);
    return table;
}

QString restoreAdvice(const Core::SavedVersion &version)
{
    if (!version.obstacle.isEmpty())
        return Core::rendered(version.obstacle);
    if (version.isRecommended())
        return RepairFollowUp::tr(
            "A restore is recommended: the saved copy holds the newest data.");
    return RepairFollowUp::tr("A restore is not recommended. %1")
        .arg(Core::rendered(version.objection));
}
} // namespace

RepairFollowUp::Items
RepairFollowUp::collectFollowUpItems(const Core::ClusterSnapshot &snapshot,
                                     const QList<Core::ResourceName> &fromAuditLog)
{
    Items items{.unfinished = fromAuditLog};
    for (const Core::Problem &notice : Core::repairNotices(snapshot)) {
        if (notice.kind == Core::ProblemKind::RepairUnfinished
            && !items.unfinished.contains(notice.resource))
            items.unfinished << notice.resource;
        else if (needsAcknowledgement(notice))
            items.warnings << notice;
    }
    for (const Core::SavedVersion &version : Core::assessedVersions(snapshot))
        items.copies << Copy{version, Core::currentDataAgeText(version, snapshot)};
    std::stable_partition(items.copies.begin(), items.copies.end(),
                          [](const Copy &copy) { return copy.version.isRecommended(); });
    return items;
}

RepairFollowUp::RepairFollowUp(const Items &items, QWidget *parent) : QWidget(parent)
{
    QVBoxLayout *cards = vbox({}, 12);
    for (const Core::ResourceName &resource : items.unfinished)
        cards->addWidget(unfinishedCard(resource));
    for (const Copy &copy : items.copies)
        cards->addWidget(savedCopyCard(copy));
    for (const Core::Problem &notice : items.warnings)
        cards->addWidget(warningCard(notice));
    setLayout(cards);
}

QWidget *RepairFollowUp::planButton(const QString &name, const QString &text,
                                    const Core::Planner &planner)
{
    QPushButton *button = followUpButton(name, text);
    connect(button, &QPushButton::clicked, this,
            [this, planner] { emit newPlanRequested(planner); });
    return button;
}

QWidget *RepairFollowUp::unfinishedCard(const Core::ResourceName &resource)
{
    QPushButton *finish = followUpButton(u"finish/"_s + resource.text(),
                                         tr("Finish the repair of %1…").arg(resource.text()));
    connect(finish, &QPushButton::clicked, this,
            [this, resource] { emit finishRequested(resource); });
    return followUpCard(
        {textLabel(tr("Repair of %1 is not finished").arg(resource.text()), "title"),
         textLabel(tr("If no one else is running the repair, finish it here. The repair will "
                      "resume where it stopped.")),
         {finish, 0, Qt::AlignLeft}});
}

QWidget *RepairFollowUp::savedCopyCard(const Copy &copy)
{
    const Core::SavedVersion &version = copy.version;
    const Core::CopyRequest request{
        .owner = version.owner, .from = version.node, .force = !version.isRecommended()};
    const QString name = version.owner.text();
    auto *folder = new QLineEdit;
    folder->setObjectName(u"restoreFolder/"_s + name);
    folder->setPlaceholderText(tr("the folder of the saved copy"));
    folder->setEnabled(version.obstacle.isEmpty());
    QPushButton *restore = followUpButton(
        u"restore/"_s + name, version.isRecommended() ? tr("Restore…") : tr("Restore anyway…"));
    connect(restore, &QPushButton::clicked, this, [this, request, folder] {
        Core::CopyRequest chosen = request;
        chosen.folder = folder->text().trimmed();
        emit newPlanRequested(
            [chosen](const Core::ClusterSnapshot &now) { return Core::planRestore(chosen, now); });
    });
    restore->setEnabled(version.obstacle.isEmpty());
    // If the guest is partly restored, the plan warns about it and requires typing its name.
    QWidget *drop = planButton(u"drop/"_s + name, tr("Drop the copy…"),
                               [request](const Core::ClusterSnapshot &now) {
                                   return Core::planDrop({request.owner, request.from, true}, now);
                               });
    return followUpCard(
        {textLabel(tr("%1: saved copy").arg(Core::rendered(Core::labelOf(version.owner))), "title"),
         textLabel(restoreAdvice(version)), versionTable(copy, folder),
         hbox({restore, drop, space})});
}

QWidget *RepairFollowUp::warningCard(const Core::Problem &notice)
{
    QWidget *acknowledge
        = planButton(u"acknowledge/"_s + notice.resource.text(), tr("Acknowledge…"),
                     [resource = notice.resource](const Core::ClusterSnapshot &now) {
                         return Core::planAcknowledgeLoss(resource, now);
                     });
    return followUpCard({textLabel(Core::rendered(notice.title), "title"),
                         textLabel(Core::rendered(notice.consequence)),
                         {acknowledge, 0, Qt::AlignLeft}});
}
} // namespace Gui
