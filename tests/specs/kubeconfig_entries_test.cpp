// Merges a cluster into a kubeconfig, updates and removes it, and compares whole files byte for byte.
#include "specs/edit/kubeconfig_entries.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/support/texts/edited_text.h"

namespace tbx::test {
namespace {

const KubeconfigEntries lab{"lab", "https://10.0.0.2:6443", "QUI=", "QkM=", "Q0Q="};

const std::string lab_cluster =
    "- cluster:\n    certificate-authority-data: QUI=\n    server: https://10.0.0.2:6443\n  name: lab\n";
const std::string lab_context = "- context:\n    cluster: lab\n    user: lab\n  name: lab\n";
const std::string lab_user = "- name: lab\n  user:\n    client-certificate-data: QkM=\n    client-key-data: Q0Q=\n";

const std::string prod_cluster = "- cluster:\n    server: https://prod\n  name: prod\n";
const std::string prod_context = "- context:\n    cluster: prod\n    user: jo\n  name: prod\n";
const std::string jo = "- name: jo\n  user:\n    token: t\n";

/// The edited file, or the reason why the edit was refused.
std::string edited(const std::string& bytes, KubeconfigEdit edit, const KubeconfigEntries& entries = lab) {
  const auto result = edit_kubeconfig(bytes, entries, edit);
  return result ? *result : "refused: " + result.error();
}

struct Row {
  std::string layout;
  std::string before;
  std::string after;
};

TEST(KubeconfigEntries, AKubeconfigMergePreservesEachYamlOrJsonLayout) {
  const std::string head = "apiVersion: v1\nkind: Config\n";
  const std::vector<Row> rows{
      {"kubectl's own",
       "apiVersion: v1\nclusters:\n" + prod_cluster + "contexts:\n" + prod_context +
           "current-context: prod\nkind: Config\npreferences: {}\nusers:\n" + jo,
       "apiVersion: v1\nclusters:\n" + prod_cluster + lab_cluster + "contexts:\n" + prod_context + lab_context +
           "current-context: lab\nkind: Config\npreferences: {}\nusers:\n" + jo + lab_user},
      {"emptied by kubectl", head + "clusters: null\ncontexts: [] # none\ncurrent-context: \"\"\nusers:\n",
       head + "clusters:\n" + lab_cluster + "contexts: # none\n" + lab_context + "current-context: lab\nusers:\n" +
           lab_user},
      {"without lists", "# mine\n" + head + "# the end\n",
       "# mine\n" + head + "current-context: lab\nclusters:\n" + lab_cluster + "contexts:\n" + lab_context +
           "users:\n" + lab_user + "# the end\n"},
      {"with comments, and other indents",
       head +
           "clusters:\n  - name: a # first\n    cluster: {server: a}\n    # of a\n# of all\ncontexts: [ ]\nusers: ~\n"
           "current-context: 'a'   # for now\n",
       head +
           "clusters:\n  - name: a # first\n    cluster: {server: a}\n    # of a\n"
           "  - cluster:\n      certificate-authority-data: QUI=\n      server: https://10.0.0.2:6443\n    name: lab\n"
           "# of all\ncontexts:\n" +
           lab_context + "users:\n" + lab_user + "current-context: lab   # for now\n"},
      {"JSON",
       R"({"apiVersion": "v1", "clusters": [{"name": "a", "cluster": {"server": "a"}}], "users": [],)"
       "\n"
       R"( "contexts": null, "current-context": "a"})",
       R"({"apiVersion": "v1", "clusters": [{"name": "a", "cluster": {"server": "a"}}, )"
       R"({"cluster":{"certificate-authority-data":"QUI=","server":"https://10.0.0.2:6443"},"name":"lab"}], "users": )"
       R"([{"name":"lab","user":{"client-certificate-data":"QkM=","client-key-data":"Q0Q="}}],)"
       "\n"
       R"( "contexts": [{"context":{"cluster":"lab","user":"lab"},"name":"lab"}], "current-context": "lab"})"},
  };
  for (const Row& row : rows) {
    EXPECT_EQ(edited(row.before, KubeconfigEdit::merge), row.after) << row.layout;
    EXPECT_EQ(edited(row.after, KubeconfigEdit::merge), row.after) << row.layout << ", again";
    const auto before = written_by_all_editors(row.before);
    const auto after = written_by_all_editors(row.after);
    for (std::size_t i = 0; i < before.size(); ++i) {
      EXPECT_EQ(edited(before[i], KubeconfigEdit::merge), after[i]) << row.layout << ", written by editor " << i;
    }
  }
}

TEST(KubeconfigEntries, OnlyAMergeCreatesAMissingKubeconfig) {
  const std::string made = edited("", KubeconfigEdit::merge);
  EXPECT_TRUE(made.starts_with("apiVersion: v1\nkind: Config\ncurrent-context: lab\n")) << made;
  EXPECT_EQ(entries_of_one_cluster(made, "lab"), lab);
  EXPECT_EQ(edited("", KubeconfigEdit::refresh), "");
  EXPECT_EQ(edited("", KubeconfigEdit::remove), "");
}

TEST(KubeconfigEntries, AKubeconfigRefreshUpdatesOnlyEntriesThatStillExist) {
  KubeconfigEntries moved = lab;
  moved.server = "https://172.28.16.9:6443";
  moved.certificate = "RUY=";
  const auto file = [](const std::string& cluster, const std::string& user, const std::string& current) {
    return "clusters:\n" + cluster + "contexts:\n" + lab_context + "users:\n" + user + "current-context: " + current +
           "\n";
  };
  const std::string moved_cluster =
      "- cluster:\n    certificate-authority-data: QUI=\n    server: https://172.28.16.9:6443\n  name: lab\n";
  const std::string moved_user = "- name: lab\n  user:\n    client-certificate-data: RUY=\n    client-key-data: Q0Q=\n";
  const std::string own_login = "- name: lab\n  user: {token: mine}\n";
  EXPECT_EQ(edited(file(lab_cluster, lab_user, "prod"), KubeconfigEdit::refresh, moved),
            file(moved_cluster, moved_user, "prod"));
  EXPECT_EQ(edited(file(lab_cluster, own_login, "lab"), KubeconfigEdit::refresh, moved),
            file(moved_cluster, own_login, "lab"))
      << "another way to log in stays";
  const std::string without = "clusters:\n" + lab_cluster + "users: []\n";
  EXPECT_EQ(edited(without, KubeconfigEdit::refresh, moved), without) << "somebody deleted the context";
}

TEST(KubeconfigEntries, KubeconfigEntriesAreRemovedUnlessAnotherContextUsesThem) {
  const auto file = [](const std::string& clusters, const std::string& contexts, const std::string& users,
                       const std::string& current) {
    return "clusters:\n" + clusters + "# between\ncontexts:\n" + contexts + "users:\n" + users +
           "current-context: " + current + "\n";
  };
  EXPECT_EQ(edited(file(lab_cluster + prod_cluster, prod_context + lab_context, lab_user + jo, "lab"),
                   KubeconfigEdit::remove),
            file(prod_cluster, prod_context, jo, "\"\""));
  EXPECT_EQ(edited(file(lab_cluster, lab_context, lab_user, "prod"), KubeconfigEdit::remove), file("", "", "", "prod"));
  const std::string of_talosctl = "- context: {cluster: lab, user: admin@lab}\n  name: admin@lab\n";
  EXPECT_EQ(edited(file(lab_cluster, of_talosctl + lab_context, lab_user, "prod"), KubeconfigEdit::remove),
            file(lab_cluster, of_talosctl, "", "prod"));
}

TEST(KubeconfigEntries, KubeconfigEditsLeaveEntriesOfOtherClustersAlone) {
  const std::string other_cluster = "clusters:\n- {name: lab, cluster: {certificate-authority-data: WFk=}}\n";
  const std::string other_user = "users:\n- name: lab\n  user: {token: t}\n";
  const std::string other_context = "contexts:\n- name: lab\n  context: {cluster: prod, user: jo}\n";
  for (const auto& [file, what] :
       {std::pair(other_cluster, "cluster"), std::pair(other_user, "user"), std::pair(other_context, "context")}) {
    EXPECT_EQ(edited(file, KubeconfigEdit::merge),
              fmt::format("refused: your kubeconfig already has a different {0} named lab. To delete that one: kubectl "
                          "config delete-{0} lab",
                          what));
    EXPECT_EQ(edited(file, KubeconfigEdit::refresh), file);
    EXPECT_EQ(edited(file, KubeconfigEdit::remove), file);
  }
}

TEST(KubeconfigEntries, AKubeconfigThatCannotBeEditedSafelyIsRefused) {
  const std::string twice = fmt::format("clusters:\n{}{}", lab_cluster, lab_cluster);
  for (const auto& [file, why] : std::vector<std::pair<std::string, std::string>>{
           {"clusters: [", "line 1: "},
           {"just a text", "it is not a kubeconfig"},
           {"clusters: {a: b}", "it is not a kubeconfig"},
           {"a: 1\n---\nb: 2\n", "line 2: a second YAML document begins here"},
           {"clusters: &all\n" + prod_cluster + "others: *all\n",
            "because of the file's layout, tbx can't change this cluster's entries"},
           {twice, "it has two clusters named lab"}}) {
    const std::string answer = edited(file, KubeconfigEdit::merge);
    EXPECT_TRUE(answer.starts_with("refused: " + why)) << file << "\n" << answer;
  }
}

}  // namespace
}  // namespace tbx::test
