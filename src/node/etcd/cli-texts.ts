import { formatCliInvocation } from '../terminal/format-cli-invocation.js';

/** How to install etcd, by the name of the system. */
const INSTALL = {
  mac: 'brew install etcd',
  debian: 'sudo apt install etcd-server etcd-client',
  fedora: 'sudo dnf install etcd',
} as const;

export type OperatingSystem = keyof typeof INSTALL | 'other';

const RELEASES = 'https://github.com/etcd-io/etcd/releases';

/** All text of `npm run etcd`. English only, like that of the other programs. */
export const etcdCliTexts = {
  notInstalled: (system: OperatingSystem) =>
    system === 'other'
      ? `etcd is not installed: download it from ${RELEASES} and pass it with --etcd PATH.`
      : `etcd is not installed: run “${INSTALL[system]}”, or point to it with --etcd PATH.`,
  notEtcd: (path: string) => `“${path}” is not etcd.`,
  tooOld: (version: string) =>
    `This is etcd ${version}. Download 3.4 or later from ${RELEASES} and pass it with --etcd PATH.`,
  windows: 'etcd members cannot be paused on Windows. Run this in WSL (wsl --install).',
  nodeCountMismatch: (folder: string, nodes: number) =>
    `The cluster in ${folder} was started with ${nodes} ${nodes === 1 ? 'member' : 'members'}. Leave out --nodes.`,
  notAFolder: (folder: string) => `${folder} cannot be used as the data folder.`,
  foreignData: (folder: string) =>
    `${folder} contains something else. Choose an empty folder, or one from an earlier run.`,
  portInUse: (url: string) =>
    `The address ${url}, which this cluster used before, is taken. Stop the program that is using it, or choose another --data.`,
  running: (version: string, nodes: number, link: string, endpoints: string) =>
    `${nodes === 1 ? 'One member' : `${nodes} members`} of etcd ${version} ${nodes === 1 ? 'is' : 'are'} running. Open this link to watch:
${link}

To write with etcdctl:
etcdctl --endpoints=${endpoints} put x 5

Ctrl-C stops everything.`,
  failed: (id: string, reason: string) =>
    reason === ''
      ? `${id} exited unexpectedly, and gave no reason.`
      : `${id} exited unexpectedly: ${reason}`,
  otherVersion: (version: string) =>
    `Its data was last used by etcd ${version}. Pass that version with --etcd PATH, or choose another --data.`,
  joins: (id: string) => `A member was added. It is now being started as ${id}.`,
  removed: (id: string) => `${id} is no longer a member, and has shut down.`,
  cannotJoin: (id: string, url: string) =>
    `${id} stays down, because ${url} is not a free port on http://127.0.0.1. Remove this member, and add it again with a free port there.`,
  tooMany: (id: string, max: number) =>
    `${id} was not started, because the page shows at most ${max} servers, including removed ones.`,
  unsupportedCommand: 'etcd only has SET, GET and DEL.',
  unsupportedAdminRequest:
    'etcd can hand over, or remove or promote one member. Add members with etcdctl, and get snapshots with --snapshot-count.',
  help: `Runs a real etcd cluster on this machine and serves the page that shows it.

  ${formatCliInvocation('etcd')}

  --etcd PATH   the etcd to use (the installed one)
  --nodes N     the number of members, 1 to 9 (3)
  --data DIR    keeps the data in this folder and continues from it; without it, the data is deleted at the end
  --slow        slow enough to watch each message: 300 ms per message, a heartbeat every second
  --snapshot-count N
                each member takes a snapshot when it has applied more than N new entries (etcd's own setting)
  --page URL    the page that shows them, if another program serves it
  --help        shows this text

Everything listens on this machine only, and exits with this program. Ctrl-C stops it.`,
};
