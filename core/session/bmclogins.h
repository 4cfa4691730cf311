// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/bmcwatch.h"
#include "core/collect/fencepathwatch.h"
#include "core/config/clusterprofile.h"
#include "core/config/secrets.h"
#include "core/session/loginprompts.h"
#include "core/store/confhistory.h"

#include <QHash>
#include <QMap>
#include <QSet>

namespace Core
{
// The BMC logins that no node reports. Their addresses come from the profile. On Proxmox VE 3 they
// are in cluster.conf, so a console that starts while both nodes are down uses its last recorded
// version. A password comes from provide() or from the keychain, where it is saved once a BMC has
// accepted it. The user is asked for one that is missing or refused; on Proxmox VE 3, only when no
// node is reachable. Main thread.
class BmcLogins : public QObject
{
    Q_OBJECT
public:
    BmcLogins(QString cluster, BmcWatch &bmcs, SecretStore &secrets, LoginPrompts &prompts);

    // Call this first. These passwords take precedence over the keychain, and are never saved.
    void provide(QMap<NodeName, QString> passwords) { m_provided = std::move(passwords); }
    void restoreFromHistory(ConfHistory &history); // loads the last recorded logins at startup
    void loadProfileBmcs(const QList<ProfileMachine> &machines); // takes the BMCs from the profile
    bool settled() const { return m_pendingLookups == 0; } // no lookup is pending
    // `nodesSettled` means that every reachable node has returned its configuration.
    void follow(const ClusterSnapshot &snapshot, bool nodesSettled = true);
    void switchToRedfish(const NodeName &node); // for a login that IPMI has not verified
    // A password that is accepted or refused through a node then counts like a direct result.
    void listenTo(FencePathWatch &paths);

signals:
    // Emitted for a login whose password has not been tried yet.
    void loginProvided(const Core::NodeName &node, const Core::FenceLogin &login);

private:
    struct UnverifiedLogin {
        FenceLogin login;
        bool remember = false; // save it once the BMC accepts it
    };
    void lookUpPassword(const NodeName &node, const FenceLogin &login);
    void takePassword(const NodeName &node, FenceLogin login,
                      const Expected<std::optional<QString>> &known);
    void applyLogin(const NodeName &node, FenceLogin login, const QString &password, bool remember);
    void onBmcAnswered(const NodeName &node, const Expected<PowerState> &power);
    void savePassword(const NodeName &node, const FenceLogin &login);
    void ask(const NodeName &node);
    void answer(const NodeName &node, const std::optional<QString> &password, bool remember);

    const QString m_cluster;
    BmcWatch &m_bmcs;
    SecretStore &m_secrets;
    LoginPrompts &m_prompts;
    QMap<NodeName, QString> m_provided;
    int m_pendingLookups = 0;
    std::map<NodeName, FenceLogin> m_missing; // logins that lack a valid password
    QSet<NodeName> m_profileBmcs; // BMCs listed in the profile, which no node reports
    QSet<NodeName> m_redfish; // Redfish BMCs in the profile, which overrides cluster.conf
    std::map<NodeName, UnverifiedLogin>
        m_unverifiedLogins; // passwords that the BMC has not accepted or refused yet
    QHash<NodeName, int> m_attempts;
    bool m_asking = false; // stays set if the user declines, to prevent another prompt
};
} // namespace Core
