// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands.h"

#include <algorithm>
#include <cstdlib>
#include <map>

namespace Lab
{

namespace
{

// The texts keep rgmanager's spelling. Source: rgmanager/src/clulib/rg_strings.c.
const char *errorText(int code)
{
    switch (code) {
    case GroupError::success:
        return "Success";
    case GroupError::onOriginalOwner:
        return "Failed; service running on original owner";
    case GroupError::exclusive:
        return "Service not runnable: cannot run exclusive";
    case GroupError::domain:
        return "Service not runnable";
    case GroupError::deadNode:
        return "Target node dead / nonexistent";
    case GroupError::frozen:
        return "Failure: Service is frozen";
    case GroupError::alreadyRunning:
        return "Service is already running";
    case GroupError::quorum:
        return "Operation requires quorum";
    case GroupError::invalid:
        return "Invalid operation for resource";
    case GroupError::dependency:
        return "Operation violates dependency rule";
    case GroupError::tryAgain:
        return "Temporary failure; try again";
    case GroupError::noService:
        return "Service does not exist";
    case GroupError::aborted:
        return "Aborted; service failed";
    default:
        return "Failure";
    }
}

struct Request {
    Call call;
    char option = 0;
    std::string name; // with its type
    int vmid = 0;
    std::string nodeName;
    int target = 0;

    Service *service() const { return call.simulation.changeWorld().service(vmid); }
};

// The exit status is the error code as a byte. "Already running" counts as success.
Answer resultAnswer(const Request &request, int code)
{
    std::string out = std::string(errorText(code)) + "\n";
    const bool starts = request.option == 'e' || request.option == 'r';
    const Service *service = request.service();
    if (code == 0 && starts && service) {
        const bool other = request.target && service->owner != request.target;
        out += std::string(other ? "Warning: " : "") + request.name + " is now running on "
            + request.call.world().nameOf(service->owner) + "\n";
    }
    return {code == GroupError::alreadyRunning ? 0 : code & 0xff, out, {}};
}

bool busy(const Service &service)
{
    return service.state == ServiceState::Starting || service.state == ServiceState::Recovering
        || service.state == ServiceState::Migrating || service.state == ServiceState::Stopping;
}

// There is no timeout: a start may take minutes, and blocks for as long as fencing is pending.
Answer whenSettled(const Request &request, const std::function<int(const Service &)> &codeOf)
{
    return continueWhen([request] { return !request.service() || !busy(*request.service()); },
                        [request, codeOf] {
                            const Service *service = request.service();
                            return resultAnswer(request,
                                                service ? codeOf(*service) : GroupError::noService);
                        });
}

int startResultCode(const Service &service)
{
    return service.state == ServiceState::Started ? GroupError::success : GroupError::failure;
}

// Each service has its own request queue, so a request waits while the service is stopping.
Answer enable(const Request &request)
{
    if (request.service()->state == ServiceState::Stopping)
        return continueWhen([request] { return !request.service() || !busy(*request.service()); },
                            [request] {
                                return request.service()
                                    ? enable(request)
                                    : resultAnswer(request, GroupError::noService);
                            });
    const Service &service = *request.service();
    ResourceGroups &groups = request.call.simulation.groups();
    if (const auto refusal = groups.mayStartOn(request.vmid, request.target))
        return resultAnswer(request, *refusal);
    if (service.state == ServiceState::Started && !request.target)
        return resultAnswer(request, GroupError::alreadyRunning);
    if (request.call.self().groupsLocked)
        return resultAnswer(request, GroupError::tryAgain);
    if (service.state == ServiceState::Started)
        return resultAnswer(request, GroupError::alreadyRunning);
    if (request.call.simulation.apply({"service-enable", std::to_string(request.vmid),
                                       request.target ? request.nodeName : std::string()}))
        return resultAnswer(request, GroupError::failure);
    return whenSettled(request, startResultCode);
}

Answer disable(const Request &request)
{
    if (request.service()->frozen)
        return resultAnswer(request, GroupError::frozen);
    if (request.call.simulation.apply({"service-disable", std::to_string(request.vmid)}))
        return resultAnswer(request, GroupError::failure);
    return whenSettled(request, [](const Service &now) {
        return now.state == ServiceState::Disabled ? GroupError::success : GroupError::failure;
    });
}

Answer stop(const Request &request)
{
    const Service &service = *request.service();
    if (service.frozen)
        return resultAnswer(request, GroupError::frozen);
    if (service.state == ServiceState::Failed)
        return resultAnswer(request, GroupError::failure);
    request.call.simulation.groups().stopUntilTransition(request.vmid);
    request.call.simulation.settle();
    return whenSettled(request, [](const Service &now) {
        return now.state == ServiceState::Stopped ? GroupError::success : GroupError::failure;
    });
}

// A service that is not running cannot be restarted in place or sent elsewhere.
Answer move(const Request &request)
{
    const Service &service = *request.service();
    ResourceGroups &groups = request.call.simulation.groups();
    if (const auto refusal = groups.mayStartOn(request.vmid, request.target))
        return resultAnswer(request, *refusal);
    if (service.state == ServiceState::Disabled)
        return resultAnswer(request, GroupError::invalid);
    const int before = service.owner;
    const bool relocates = request.option == 'r';
    const bool begun
        = relocates ? groups.relocate(request.vmid, request.target) : groups.restart(request.vmid);
    request.call.simulation.settle();
    if (!begun)
        return resultAnswer(request, GroupError::failure);
    return whenSettled(request, [before, relocates](const Service &now) {
        if (now.state != ServiceState::Started)
            return GroupError::failure;
        return relocates && now.owner == before ? GroupError::onOriginalOwner : GroupError::success;
    });
}

Answer migrate(const Request &request)
{
    const Service &service = *request.service();
    ResourceGroups &groups = request.call.simulation.groups();
    if (service.frozen)
        return resultAnswer(request, GroupError::frozen);
    if (busy(service))
        return resultAnswer(request, GroupError::tryAgain);
    if (service.state != ServiceState::Started)
        return resultAnswer(request, GroupError::failure);
    if (service.owner == request.target)
        return resultAnswer(request, GroupError::success);
    const auto refusal = groups.mayStartOn(request.vmid, request.target);
    if (refusal)
        return resultAnswer(request, GroupError::dependency);
    const bool begun = groups.migrate(request.vmid, request.target);
    request.call.simulation.settle();
    if (!begun)
        return resultAnswer(request, GroupError::onOriginalOwner);
    return whenSettled(request, [target = request.target](const Service &now) {
        return now.owner == target && now.state == ServiceState::Started
            ? GroupError::success
            : GroupError::onOriginalOwner;
    });
}

Answer freeze(const Request &request)
{
    const char *event = request.option == 'Z' ? "service-freeze" : "service-unfreeze";
    const bool done = !request.call.simulation.apply({event, std::to_string(request.vmid)});
    return resultAnswer(request, done ? GroupError::success : GroupError::noService);
}

Answer convalesce(const Request &request)
{
    return resultAnswer(request, startResultCode(*request.service()));
}

Answer perform(const Request &request)
{
    if (!request.call.self().view.quorate)
        return resultAnswer(request, GroupError::quorum);
    if (!request.service() || request.name.rfind("pvevm:", 0) != 0)
        return resultAnswer(request, GroupError::noService);
    switch (request.option) {
    case 'e':
        return enable(request);
    case 'd':
        return disable(request);
    case 's':
        return stop(request);
    case 'r':
    case 'R':
        return move(request);
    case 'M':
        return migrate(request);
    case 'c':
        return convalesce(request);
    default:
        return freeze(request);
    }
}

std::string announcement(const Request &request)
{
    static const std::map<char, const char *> words{
        {'e', "trying to enable"},  {'d', "disabling"}, {'s', "stopping"},
        {'R', "trying to restart"}, {'Z', "freezing"},  {'U', "unfreezing"},
        {'c', "convalescing"},      {'r', "relocate"},  {'M', "migrate"}};
    const std::string what = words.at(request.option);
    if (request.option == 'r' || request.option == 'M')
        return "Trying to " + what + " " + request.name
            + (request.target ? " to " + request.nodeName : std::string()) + "...";
    if (request.target)
        return "Member " + request.nodeName + " " + what + " " + request.name + "...";
    return "Local machine " + what + " " + request.name + "...";
}

Answer usage()
{
    return {1,
            "usage: clusvcadm [command]\n\nResource Group Control Commands:\n"
            "  -v                     Display version and exit\n"
            "  -d <group>             Disable <group>\n"
            "  -e <group>             Enable <group>\n"
            "  -M <group> -m <member> Migrate <group> to <member>\n"
            "  -r <group> -m <member> Relocate <group> [to <member>]\n"
            "  -R <group>             Restart a group in place.\n"
            "  -s <group>             Stop <group>\n"
            "  -Z <group>             Freeze resource group\n"
            "  -U <group>             Unfreeze (thaw) resource group\n"
            "  -c <group>             Convalesce (repair, fix) resource group.\n"
            "  -l, -S, -u             Lock, show the lock of, unlock resource group managers.\n",
            {}};
}

Answer lock(const Call &call, char option)
{
    Node &self = call.simulation.changeWorld().node(call.node);
    if (!self.rgmanager)
        return {1,
                std::string("Could not connect to resource group manager\n")
                    + (option == 'l'       ? "Lock operation failed\n"
                           : option == 'u' ? "Unlock operation failed\n"
                                           : "Query operation failed\n"),
                {}};
    if (option != 'S')
        self.groupsLocked = option == 'l';
    call.simulation.settle();
    return {0, self.groupsLocked ? "Resource groups locked\n" : "Resource groups unlocked\n", {}};
}

std::size_t commonPrefixLength(const std::string &a, const std::string &b)
{
    const auto ends = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    return static_cast<std::size_t>(ends.first - a.begin());
}

// An unknown name is reported and replaced by the closest match. A tie is an error.
int resolve(const Call &call, std::string &name, std::string &outputText)
{
    const World &world = call.world();
    for (const Node &node : world.nodes) {
        if (node.name == name)
            return node.id;
    }
    outputText += "'" + name + "' not in membership list\n";
    const std::size_t first = commonPrefixLength(world.nodes[0].name, name);
    const std::size_t second = commonPrefixLength(world.nodes[1].name, name);
    if (first == 0 && second == 0) {
        outputText += "No matches for '" + name + "' found\n";
        return 0;
    }
    if (first == second) {
        outputText += "More than one possible match for '" + name + "' found\n";
        return 0;
    }
    const Node &closest = world.nodes[first > second ? 0 : 1];
    outputText += "Closest match: '" + closest.name + "'\n";
    name = closest.name;
    return closest.id;
}

bool parseClusvcadmArguments(const Call &call, Request &request)
{
    static const std::string withName = "edsrRMZUc";
    for (std::size_t i = 0; i < call.arguments.size(); ++i) {
        const std::string &word = call.arguments[i];
        if (word == "-q" || word == "-F")
            continue;
        if (word.size() != 2 || word[0] != '-' || i + 1 >= call.arguments.size())
            return false;
        const std::string &value = call.arguments[++i];
        if (word[1] == 'm' || word[1] == 'n')
            request.nodeName = value;
        else if (withName.find(word[1]) == std::string::npos)
            return false;
        else {
            request.option = word[1];
            request.name = value.find(':') == std::string::npos ? "service:" + value : value;
        }
    }
    return request.option != 0;
}

// Prepends `outputText` to the command's output.
Answer withLeadingOutput(const std::string &outputText, Answer answer)
{
    answer.out = outputText + answer.out;
    return answer;
}

} // namespace

Answer clusvcadm(const Call &call)
{
    if (call.has("-v"))
        return {0, "3.2.0\n", {}};
    for (const char *option : {"-l", "-u", "-S"}) {
        if (call.first() == option)
            return lock(call, option[1]);
    }
    Request request{call};
    if (!parseClusvcadmArguments(call, request))
        return usage();
    if (request.option == 'M' && request.nodeName.empty())
        return {1, "Migration requires a target cluster member\n", {}};
    if (!call.self().cman)
        return {1, "Could not connect to cluster service\n", {}};
    std::string outputText;
    if (!request.nodeName.empty()) {
        request.target = resolve(call, request.nodeName, outputText);
        if (!request.target)
            return {1, outputText, {}};
    }
    if (request.option == 'M' && !call.self().view.members.count(request.target))
        return {1, outputText + "'" + request.nodeName + "' is offline\n", {}};
    request.vmid = std::atoi(request.name.substr(request.name.find(':') + 1).c_str());
    outputText += announcement(request);
    if (!call.self().rgmanager)
        return {1, outputText + "Could not connect to resource group manager\n", {}};
    return withLeadingOutput(outputText, perform(request));
}

} // namespace Lab
