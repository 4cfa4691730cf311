// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QVariantAnimation>

#include <functional>

namespace Gui
{
// A single 0.9 s glow around an item that has just changed; strength() falls from 1 to 0. There is
// no glow if reduced motion is enabled.
class ChangeGlow
{
public:
    explicit ChangeGlow(const std::function<void()> &repaint);
    void start(bool reduceMotion);
    qreal strength() const { return running() ? m_animation.currentValue().toReal() : 0; }
    bool running() const { return m_animation.state() == QAbstractAnimation::Running; }

private:
    QVariantAnimation m_animation;
};
} // namespace Gui
