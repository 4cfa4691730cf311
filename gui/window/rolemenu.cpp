// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/rolemenu.h"

#include "gui/actions/actioncenter.h"
#include "gui/base/languagechange.h"
#include "gui/window/openclusters.h"

#include <QActionGroup>

namespace Gui
{
RoleMenu::RoleMenu(const ActionCenter &center, const OpenClusters &clusters, QWidget *parent)
    : QMenu(parent), m_center(center), m_clusters(clusters)
{
    auto *group = new QActionGroup(this);
    for (const Core::UserRole role :
         {Core::UserRole::Viewer, Core::UserRole::Operator, Core::UserRole::Administrator}) {
        QAction *action = addAction(QString());
        action->setCheckable(true);
        action->setData(int(role));
        group->addAction(action);
        connect(action, &QAction::triggered, this, [this, role] {
            emit chosen(role);
            showRole();
        });
    }
    connect(this, &QMenu::aboutToShow, this, &RoleMenu::showRole);
    whenLanguageChanges(this, [this] {
        setTitle(tr("My r&ole"));
        const QStringList names{tr("Read-&only: cannot run actions"),
                                tr("O&perator: can run actions"),
                                tr("&Administrator: can also override a blocker, with a reason")};
        for (qsizetype i = 0; i < names.size(); ++i)
            actions()[i]->setText(names[i]);
    });
}

void RoleMenu::showRole()
{
    const auto role = m_center.role(m_clusters.currentName());
    for (QAction *action : actions()) {
        action->setEnabled(role.has_value());
        action->setChecked(role && action->data().toInt() == int(*role));
    }
}
} // namespace Gui
