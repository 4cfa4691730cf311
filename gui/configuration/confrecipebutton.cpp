// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confrecipebutton.h"

#include "gui/base/widgets.h"

#include <QMenu>

namespace Gui
{
ConfRecipeButton::ConfRecipeButton(const Theme &theme, OpenedConf &conf, QWidget *parent)
    : QToolButton(parent), m_theme(theme), m_conf(conf), m_menu(attachDropDownMenu(*this))
{
    setProperty("role", QStringLiteral("link"));
    setFocusPolicy(Qt::StrongFocus);
}

void ConfRecipeButton::rebuildRecipeMenu()
{
    setText(tr("Recipes"));
    setToolTip(tr("Common configuration changes, each with a preview"));
    m_menu->clear();
    for (int i = 0; i <= int(lastRecipe); ++i) {
        const auto recipe = ConfRecipeId(i);
        if (isForCorosync(recipe) == m_conf.isCorosync())
            m_menu->addAction(nameOf(recipe), this, [this, recipe] { openRecipe(recipe); });
    }
}

QDialog *ConfRecipeButton::openRecipe(ConfRecipeId id, int guest)
{
    if (isForCorosync(id) != m_conf.isCorosync() || !m_conf.isOpen() || m_conf.isReadOnly())
        return nullptr;
    Core::LintContext known = m_conf.facts();
    known.knownVersions = m_conf.knownVersions();
    known.byPacemaker = !m_conf.isInPmxcfs();
    auto *recipe = recipeDialog(id, m_conf.text(), known, m_theme, parentWidget(), guest);
    if (!recipe)
        return nullptr;
    connect(recipe, &ConfRecipeDialog::recipeApplied, this, &ConfRecipeButton::recipeApplied);
    recipe->open();
    return recipe;
}
} // namespace Gui
