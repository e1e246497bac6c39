// Stands in for powershell.exe under wine. wine gives a Linux program no pipes, so arguments, input and output go over
// a socket to powershell_server.py, which runs the engine. TBX_BRIDGE names the server's port on loopback.
#include <winsock2.h>

#include <windows.h>

#include <cstdint>
#include <cstdlib>
#include <string>
#include <thread>

namespace {

void send_all(SOCKET to, const char* data, int size) {
  for (int sent = 0; size > 0 && (sent = send(to, data, size, 0)) > 0; size -= sent) data += sent;
}

bool receive_all(SOCKET from, char* data, int size) {
  for (int got = 0; size > 0; size -= got, data += got) {
    got = recv(from, data, size, 0);
    if (got <= 0) return false;
  }
  return true;
}

void send_word(SOCKET to, const std::string& word) {
  const std::uint32_t size = htonl(static_cast<std::uint32_t>(word.size()));
  send_all(to, reinterpret_cast<const char*>(&size), sizeof size);
  send_all(to, word.data(), static_cast<int>(word.size()));
}

void pass_input_on(SOCKET to) {
  char buffer[4096];
  DWORD size = 0;
  while (ReadFile(GetStdHandle(STD_INPUT_HANDLE), buffer, sizeof buffer, &size, nullptr) && size > 0) {
    send_all(to, buffer, static_cast<int>(size));
  }
  shutdown(to, SD_SEND);
}

}  // namespace

int main(int argc, char** argv) {
  WSADATA ignored;
  WSAStartup(MAKEWORD(2, 2), &ignored);
  const char* port = std::getenv("TBX_BRIDGE");
  const SOCKET server = socket(AF_INET, SOCK_STREAM, IPPROTO_TCP);
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<u_short>(std::atoi(port == nullptr ? "0" : port)));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (connect(server, reinterpret_cast<sockaddr*>(&address), sizeof address) != 0) return 97;
  for (int i = 1; i < argc; ++i) send_word(server, argv[i]);
  send_word(server, "");  // an empty word ends the list, since tbx passes no empty argument
  std::thread(pass_input_on, server).detach();
  // Each frame has a stream number, a size and the content. For stream 0, the size is the exit code.
  struct {
    std::uint32_t stream, size;
  } head;
  std::string content;
  while (receive_all(server, reinterpret_cast<char*>(&head), sizeof head)) {
    if (head.stream == 0) ExitProcess(ntohl(head.size));
    content.resize(ntohl(head.size));
    if (!receive_all(server, content.data(), static_cast<int>(content.size()))) break;
    const DWORD to = ntohl(head.stream) == 1 ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE;
    DWORD written = 0;
    WriteFile(GetStdHandle(to), content.data(), static_cast<DWORD>(content.size()), &written, nullptr);
  }
  ExitProcess(98);
}
