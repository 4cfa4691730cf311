// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guardedtool.h"

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace Lab
{
namespace
{
// A sed address also starts with a slash, but its first component is not a workstation folder.
bool leavesRoot(const std::string &word, const std::string &root)
{
    if (!word.starts_with('/') || word == "/dev/null")
        return false;
    const std::string path = std::filesystem::path(word).lexically_normal();
    if ((path + "/").starts_with(root + "/"))
        return false;
    return ::access(path.substr(0, path.find('/', 1)).c_str(), F_OK) == 0;
}
} // namespace

int guardedTool(const Place &place, const std::string &program, std::vector<std::string> words)
{
    const std::string root = place.folder + "/nodes/" + place.machine;
    for (const std::string &word : words) {
        if (!leavesRoot(word, root))
            continue;
        std::ofstream(place.folder + "/refused", std::ios::app) << program << ' ' << word << '\n';
        std::fprintf(stderr, "%s: %s is outside the simulated machine\n", program.c_str(),
                     word.c_str());
        return 126;
    }
    words.insert(words.begin(), program);
    std::vector<char *> argv;
    argv.reserve(words.size() + 1);
    for (std::string &word : words)
        argv.push_back(word.data());
    argv.push_back(nullptr);
    for (const char *folder : {"/usr/bin/", "/bin/"})
        ::execv((folder + program).c_str(), argv.data());
    std::perror(program.c_str());
    return 127;
}
} // namespace Lab
