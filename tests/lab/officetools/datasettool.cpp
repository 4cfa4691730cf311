// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "officetools/datasettool.h"

#include "office/zfs.h"

#include <algorithm>

namespace Lab::Office
{
namespace
{
using Properties = std::map<std::string, std::string>;
using Rows = std::vector<Properties>;

const std::string storageDataset = "rpool/data";
const std::string savedDataset = storageDataset + "/binome-saved";

// Every volume and saved copy, by its full name.
std::map<std::string, Volume *> volumesByName(Pool &pool)
{
    std::map<std::string, Volume *> all;
    for (auto &[name, volume] : pool.volumes)
        all[std::string(storageDataset).append("/").append(name)] = &volume;
    if (!pool.saved)
        return all;
    for (auto &[name, volume] : *pool.saved)
        all[std::string(savedDataset).append("/").append(name)] = &volume;
    return all;
}

Rows datasetRows(Pool &pool)
{
    Rows rows;
    const auto add = [&](const std::string &name, long long used, long long written) {
        const std::string available = std::to_string(poolBytes(pool) - allocatedBytes(pool));
        rows.push_back({{"name", name},
                        {"used", std::to_string(used)},
                        {"referenced", std::to_string(used)},
                        {"avail", available},
                        {"available", available},
                        {"written", std::to_string(written)}});
    };
    for (const char *parent : {"rpool", "rpool/data"})
        add(parent, allocatedBytes(pool), 24576);
    if (pool.saved)
        add(savedDataset, 24576, 24576);
    for (const auto &[name, volume] : volumesByName(pool)) {
        add(name, usedBytes(*volume), usedBytes(*volume));
        for (const Snapshot &snapshot : volume->snapshots)
            rows.back()["written"] = rows.back()["written@" + snapshot.name]
                = std::to_string(bytesWritten(volume->writes, snapshot.writes));
    }
    return rows;
}

Rows snapshotRows(Pool &pool)
{
    Rows rows;
    for (const auto &[name, volume] : volumesByName(pool)) {
        const Snapshot *previous = nullptr;
        for (const Snapshot &snapshot : volume->snapshots) {
            const long long written
                = previous ? bytesWritten(snapshot.writes, previous->writes) : usedBytes(*volume);
            rows.push_back({{"name", name + "@" + snapshot.name},
                            {"guid", std::to_string(snapshot.guid)},
                            {"creation", std::to_string(snapshot.created)},
                            {"referenced", std::to_string(usedBytes(*volume))},
                            {"written", std::to_string(written)}});
            previous = &snapshot;
        }
    }
    return rows;
}

Answer printRows(const Invocation &call, const Rows &rows, const Words &columns)
{
    std::string text;
    for (const Properties &row : rows) {
        for (const std::string &column : columns) {
            if (!row.contains(column))
                return call.notSimulated();
            text += row.at(column) + (&column == &columns.back() ? "\n" : "\t");
        }
    }
    return printed(text);
}

Answer noSuchDataset(const std::string &name)
{
    return failed("cannot open '" + name + "': dataset does not exist", 1);
}

// The rows that the command's operands name.
Rows namedRows(const Invocation &call)
{
    Rows rows = datasetRows(call.host.local().pool);
    for (const Properties &row : snapshotRows(call.host.local().pool))
        rows.push_back(row);
    std::erase_if(rows, [&call](const Properties &row) { return !call.has(row.at("name")); });
    return rows;
}

Answer listDatasets(const Invocation &call)
{
    Pool &pool = call.host.local().pool;
    const bool hasOperand = call.words.back().starts_with("rpool");
    const std::string top = hasOperand ? call.words.back() : "rpool";
    const Words columns = splitAt(call.has("-o") ? call.option("-o") : "name,written", ',');
    if (hasOperand && namedRows(call).empty())
        return noSuchDataset(top);
    if (hasOperand && !call.has("-r") && !call.has("-d"))
        return printRows(call, namedRows(call), columns);
    Rows rows = call.option("-t") == "snapshot" ? snapshotRows(pool) : datasetRows(pool);
    const long depth = call.has("-d") ? std::stol(call.option("-d")) : 9;
    std::erase_if(rows, [&](const Properties &row) {
        const std::string &name = row.at("name");
        const auto isSeparator = [](char c) { return c == '/' || c == '@'; };
        return !name.starts_with(top) || (name != top && !isSeparator(name[top.size()]))
            || std::ranges::count_if(name.substr(top.size()), isSeparator) > depth;
    });
    if (call.has("-S"))
        std::ranges::reverse(rows);
    return printRows(call, rows, columns);
}

Answer getProperty(const Invocation &call)
{
    if (call.option("-o") == "name,value")
        return printRows(call, namedRows(call), {"name", call.at(5)});
    const Rows rows = namedRows(call);
    if (rows.empty())
        return noSuchDataset(call.words.back());
    return printed((rows.front().contains(call.at(5)) ? rows.front().at(call.at(5)) : "-") + "\n");
}

// No stream passes between two commands, so the source follows from the name of the copy.
Answer receiveCopy(const Invocation &call)
{
    Pool &pool = call.host.local().pool;
    const Words target = splitAt(call.words.back(), '@');
    const std::string name = target.front().substr(savedDataset.size() + 1);
    const auto source = pool.volumes.find(name.substr(name.find('-') + 1));
    if (!pool.saved || source == pool.volumes.end() || source->second.snapshots.empty())
        return failed("cannot receive: failed to read from stream", 1);
    if (pool.full)
        return failed("cannot receive new filesystem stream: out of space", 1);
    Snapshot sent = source->second.snapshots.back();
    sent.name = target.size() > 1 ? target.back() : sent.name;
    (*pool.saved)[name] = {source->second.sizeGiB, sent.writes, {sent}};
    return {};
}

Answer destroyDataset(const Invocation &call)
{
    Pool &pool = call.host.local().pool;
    const Words parts = splitAt(call.words.back(), '@');
    if (namedRows(call).empty())
        return noSuchDataset(call.words.back());
    if (parts.size() == 2)
        std::erase_if(volumesByName(pool).at(parts[0])->snapshots,
                      [&parts](const Snapshot &snapshot) { return snapshot.name == parts[1]; });
    else if (pool.saved && parts[0].starts_with(savedDataset + "/"))
        pool.saved->erase(parts[0].substr(savedDataset.size() + 1));
    else
        return call.notSimulated();
    return {};
}
} // namespace

Answer datasetTool(const Invocation &call)
{
    Pool &pool = call.host.local().pool;
    const std::string verb = call.at(1);
    const Words operand = splitAt(call.words.back(), '@');
    if (verb == "list")
        return listDatasets(call);
    if (verb == "get")
        return getProperty(call);
    if (verb == "destroy")
        return destroyDataset(call);
    if (verb == "recv" && call.words.back().starts_with(savedDataset + "/"))
        return receiveCopy(call);
    if (verb == "send")
        return namedRows(call).empty() ? noSuchDataset(call.words.back()) : Answer();
    if (verb == "create" && call.words.back() == savedDataset && !pool.saved)
        pool.saved.emplace();
    else if (verb == "snapshot" && operand.size() == 2 && volumesByName(pool).contains(operand[0]))
        takeSnapshot(call.host, operand[0].substr(storageDataset.size() + 1), operand[1]);
    else
        return call.notSimulated();
    return {};
}
} // namespace Lab::Office
