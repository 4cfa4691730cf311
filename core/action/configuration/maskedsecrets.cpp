// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/configuration/maskedsecrets.h"

#include "core/action/steps/steps.h"
#include "core/clusterconf/secretrestore.h"

namespace Core
{
void blockMaskedSecrets(ActionPlan &plan, const QByteArray &text)
{
    for (const SecretPlace &place : maskedSecretsOf(text))
        block(plan, "conf.masked",
              Message::tr("The file has a mask for %1. Replace *** with the real password",
                          {MessageList{placeText(place)}}));
}
} // namespace Core
