// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/candidates.h"

#include <QComboBox>

namespace Gui
{
// A text field with a list of discovered values. An unusable value is disabled, with the reason
// beside it. The text changes only when the user types or chooses.
class CandidateBox : public QComboBox
{
    Q_OBJECT
public:
    explicit CandidateBox(QWidget *parent = nullptr);

    void setCandidates(const QList<Core::Candidate> &candidates);
    void showPopup() override;

protected:
    void wheelEvent(QWheelEvent *event) override;

private:
    void refill();

    QList<Core::Candidate> m_candidates;
};
} // namespace Gui
