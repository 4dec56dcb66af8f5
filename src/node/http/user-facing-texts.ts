import type { KvCommandError } from '../../core/kv/command.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../../core/raft/capabilities.js';
import { findDoc } from '../terminal/find-doc.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';

interface Endpoint {
  readonly id: string;
  readonly url: string;
}

/** A command and its index in the log. */
interface IndexedCommand {
  readonly index: number;
  readonly command: string;
}

const formatEndpoints = (endpoints: readonly Endpoint[]) =>
  endpoints.map(({ id, url }) => `  ${id}  ${url}`).join('\n');

const capabilityList = `Capabilities (${findDoc('docs/capabilities.md')}):
  ${CAPABILITY_NAMES.join(', ').replaceAll(/(.{70,}?,) /g, '$1\n  ')}`;

/** Shortens the body of a reply to one line, for the end of a sentence. */
export const excerptOfBody = (body: string): string =>
  body.trim().replaceAll(/\s+/g, ' ').slice(0, 200) || '(empty)';

const replaceDiskAdvice = `give this node a new folder. See “Replacing a damaged disk” in ${findDoc('docs/http.md')}`;

const afreshAdvice = 'To start afresh, stop all nodes of the cluster and delete their folders.';

/** All text that nodes and clusters produce, over HTTP and in the terminal. English only. */
export const httpNodeTexts = {
  // Descriptions of a valid field: each completes “… must be …”
  integer: (min: number) => `a whole number, ${min} or more`,
  plausibleTerm:
    'no larger than the number of milliseconds since 1970: no cluster can have reached a higher term',
  boolean: 'true or false',
  text: 'a string',
  shortText: (max: number) => `a string of at most ${max} characters`,
  list: 'a list',
  entriesOfLaterTerm: 'from a term no later than that of the request',
  notLaterTerm: 'no later than the term of the request',
  plausibleIndex: 'an index that a log could have reached',
  name: 'a node name of up to 16 letters and digits, like S4',
  client: 'a name, like C1',
  addresses: 'an object like {"S4":"http://127.0.0.1:7004"}',
  voters: 'one or two lists of names, none of them empty',
  machine: 'an object whose values are strings',
  sessions: 'an object with the sequence, index, term and result of each client',
  noSessions:
    'left out, because this node has no client sessions and would execute a retry again. For sessions, start Raftarium’s own nodes with --capabilities sessions',
  object: 'an object',
  oneOf: (ids: readonly string[]) => `one of ${ids.join(', ')}`,
  noPeers: 'the name of a peer, but this node has no peers',
  command: {
    empty: 'in the form SET x = 5, ADD x 1, GET x or DEL x',
    'too-long': 'at most 40 characters long',
    'unknown-verb': 'one that begins with SET, ADD, GET or DEL, like SET x = 5',
    'no-key': 'one with a key, like GET x',
    'no-value': 'one with a value, like SET x = 5',
    'no-number': 'one with a whole number, like ADD x 1',
    extra: 'one with a single key and value without spaces, like SET x = 5',
  } satisfies Record<KvCommandError, string>,

  // HTTP error responses
  notJson: 'The body must be JSON.',
  invalidField(path: string, expected: string, isMissing: boolean) {
    if (path === '') return `The body must be ${expected}.`;
    return isMissing ? `${path} is missing.` : `${path} must be ${expected}.`;
  },
  needsCapability: (what: string, name: CapabilityName) =>
    `${what} needs nodes that were started with --capabilities ${name}.`,
  notAVoter: (id: string) => `${id} is not a voter, so it cannot lead.`,
  notApplied: (lastApplied: number) =>
    `index must be at most lastApplied, which is ${lastApplied}.`,
  hugeSnapshot: (max: number) => `The snapshot is longer than ${max} characters.`,
  badChunks: 'Together, the chunks of data must form JSON with machine and sessions.',
  change: {
    'no-voters': 'voters must name at least one node.',
    'named-twice': 'A node can appear only once in voters and learners.',
    'no-learners': 'Learners need nodes that were started with --capabilities learners.',
    'fixed-voters':
      'Changing the voters needs nodes that were started with --capabilities joint-consensus or single-server.',
    'too-many': 'With single-server, a change can add or remove only one voter.',
  },
  tooManyMembers: (max: number) => `A change can involve at most ${max} old and new members.`,
  noAddress: (id: string) =>
    `${id}’s address is not known. Add "addresses":{"${id}":"http://HOST:PORT"}.`,
  sharedAddress: (address: string) => `Two members cannot both be at ${address}.`,
  misdirected: (id: string) => `This is ${id}, and X-To names another node.`,
  otherCluster: (own: string, callers: string) =>
    `This node belongs to cluster ${own}, and X-Cluster-Id names cluster ${callers}.`,
  notFound: (path: string) => `There is nothing at ${path}.`,
  methodNotAllowed: (method: string) => `Only ${method} is allowed here.`,
  tooLarge: (maxBytes: number) => `The body is larger than ${maxBytes / 2 ** 20} MiB.`,
  unknownHost: (host: string, hasCorsOption: boolean) =>
    `This process does not answer to the name ${host}. ${hasCorsOption ? `Start it with --cors http://${host} to allow that.` : 'Use 127.0.0.1 instead.'}`,
  noOrigin: 'A page must name its origin to call this process. Use fetch without no-cors.',
  noPages: 'Web pages cannot call this address.',
  forbiddenOrigin: (origin: string, option: string) =>
    origin === 'null' || origin === ''
      ? 'Files and sandboxed frames cannot call this process. Open the page from a web server.'
      : `Pages from ${origin} cannot call this process. Start it with ${option} ${origin} to allow that.`,

  // The terminal
  seeHelp: 'See --help.',
  noId: 'Give this node a name, for example --id S1.',
  badId: (text: string) =>
    `“${text}” cannot be a node’s name. Use up to 16 letters and digits, like S1.`,
  badPeer: (text: string) => `“${text}” is not a peer. Write S2=http://127.0.0.1:7002.`,
  selfAsPeer: (id: string) => `${id} is this node itself. --peers lists only the others.`,
  duplicatePeer: (id: string) => `--peers lists ${id} twice.`,
  unknownPeer: (id: string, host: string) => `The host of ${id}, ${host}, cannot be found.`,
  unreachableFromPeer: (host: string, port: number, peer: string) =>
    `${peer} is on another machine and cannot reach ${host}. Use --listen 0.0.0.0:${port}.`,
  badAddress: (text: string) => `“${text}” is not an address. Write 127.0.0.1:7001.`,
  badNumber: (option: string, text: string, min: number, max: number) =>
    `${option} must be a number from ${min} to ${max}, not “${text}”.`,
  badRange: (text: string) => `--election must be a range in ms, like 150-300, not “${text}”.`,
  badOrigin: (text: string) => `“${text}” is not an origin. Write http://localhost:5173.`,
  badPage: (text: string) =>
    `--page must be an http: or https: address, like http://localhost:5173, not “${text}”.`,
  blockedPort: (port: number) =>
    `Warning: browsers refuse to connect to port ${port}. To use this server from a browser, choose another port.`,
  badCapability: (text: string) =>
    `“${text}” is not a capability. Choose from ${CAPABILITY_NAMES.join(', ')}.`,
  incompatible: 'Choose either joint-consensus or single-server.',
  needsSnapshots: '--snapshot-after needs --capabilities snapshots.',
  needsDisk: (option: string) => `${option} needs a disk: leave out --no-disk.`,
  needsMembershipCapability: (option: string) =>
    `${option} needs --capabilities joint-consensus, single-server or learners, on all nodes.`,
  badMembers: (ids: readonly string[]) => `--members must list some of ${ids.join()}.`,
  wrongNodeAtAddress: (peer: string) =>
    `Warning: the node at ${peer}’s address has another name or belongs to another cluster. Check --peers and --data.`,
  otherAddressInLog: (id: string, address: string, port: number) =>
    `Warning: ${id} listens on port ${port}, but its log says that the other members call it at ${address}. Use that port, or remove ${id} with POST /members and add it again.`,
  capabilityMismatch: (id: string, own: string, peer: string, others: string) =>
    `Warning: ${id} runs with ${own || 'no capabilities'}, but ${peer} with ${others.slice(0, 200) || 'none'}. Start all nodes with the same --capabilities.`,
  unknownCall: (peer: string, path: string) =>
    `Warning: ${peer} has no route ${path} (404), so calls to it fail.`,
  rejectedRequest: (peer: string | null, path: string, error: string) =>
    `Warning: rejected a request to ${path} from ${peer ?? 'an unknown sender'}: ${error}`,
  requestRejectedByPeer: (peer: string, path: string, status: number, text: string) =>
    `Warning: ${peer} replied to ${path} with status ${status}: ${excerptOfBody(text)}`,
  invalidReply: (peer: string, path: string, error: string) =>
    `Warning: ignored ${peer}’s reply to ${path}: ${error}`,
  disk: {
    none: 'It keeps its state only in memory (--no-disk), and forgets its vote and its log when it stops.',
    created: (folder: string) =>
      `It starts with an empty log, and keeps its state in ${folder}\n${afreshAdvice}`,
    changedPeers: (id: string, earlier: readonly string[], fresh: string) =>
      [
        `${id} has run here with other --peers. If it started empty, it could forget votes and committed entries.`,
        ...earlier.map((folder) => `If a peer has moved, resume with --data ${folder}`),
        `If this is a new cluster, start it with --data ${fresh}`,
      ].join('\n'),
    resumed: (folder: string, term: number, lastIndex: number) =>
      `It resumed in term ${term} with ${lastIndex === 0 ? 'an empty log' : `a log up to index ${lastIndex}`}, and keeps its state in ${folder}\n${afreshAdvice}`,
    noName: '--data needs the name of a folder.',
    failed: (folder: string, error: unknown) =>
      `Cannot keep data in ${folder} (${(error as Error).message}). --data chooses the folder.`,
    inUse: (folder: string, pid: number, lock: string) =>
      `${folder} is in use by process ${pid}. Give each node its own folder with --data. If that process is not a Raft node, delete ${lock}.`,
    torn: (file: string, bytes: number, copy: string) =>
      `The end of ${file} was only partly written, and has been moved to ${copy} (${bytes} ${bytes === 1 ? 'byte' : 'bytes'}). After a crash during a write, you can delete that copy. Otherwise, votes or entries may be lost: ${replaceDiskAdvice}`,
    damaged: (file: string, line: number) =>
      `Line ${line} of ${file} is damaged. The node will not start, because it could forget a vote or an entry. Do not delete the line, but ${replaceDiskAdvice}`,
    outOfOrder: (file: string, line: number) =>
      `A line is missing or out of order at line ${line} of ${file}. The node will not start, because it could forget a vote or an entry. Undo any edits to the file, or ${replaceDiskAdvice}`,
    fileGone: (file: string) => `${file} was deleted or replaced while the node was running`,
    newerFormat: (file: string) => `${file} was written by a newer release. Use that release.`,
    belongsToOtherNode: (folder: string, owner: string, id: string) =>
      `${folder} holds ${owner}’s data. Give ${id} its own folder.`,
    otherPeers: (folder: string, peers: readonly string[]) =>
      `${folder} belongs to a node with ${peers.length === 0 ? 'no peers' : `the peers ${peers.join(', ')}`}. Use the same --peers, or a new folder.`,
    otherSize: (nodes: string) =>
      `This cluster was started with --nodes ${nodes}. For another size, leave out --data.`,
    otherPort: (port: number) =>
      `This cluster’s logs hold its members’ addresses, so it needs --port ${port}. If that port is in use, stop the program that uses it.`,
    badOptions: (file: string) =>
      `${file} cannot be read. Delete it, and give the cluster’s options again.`,
  },
  cannotListen(host: string, port: number, code: string | undefined) {
    if (code === 'EADDRINUSE') return `Port ${port} on ${host} is already in use.`;
    if (code === 'EACCES') return `This process is not allowed to listen on port ${port}.`;
    return `This machine has no address ${host}.`;
  },
  listening: (id: string, urls: readonly string[], peers: readonly string[]) =>
    `${id} listens on ${urls.join(' and ')}${peers.length === 0 ? '' : `, with ${peers.join(', ')} as peers`}.`,
  nodeHelp: `One Raft node with an HTTP interface. See ${findDoc('docs/http.md')}

  ${formatCliInvocation('node')} --id S1 --listen 127.0.0.1:7001 \\
    --peers S2=http://127.0.0.1:7002,S3=http://127.0.0.1:7003

  --id NAME           this node’s name
  --listen HOST:PORT  where it listens (127.0.0.1:7001); use 0.0.0.0:7001 if others must reach it
  --peers NAME=URL,…  the other nodes; without them, it is a cluster of one
  --heartbeat MS      how often a leader sends heartbeats (100)
  --election MS-MS    the range from which each election timeout is drawn (150-300)
  --data DIR          the folder for its term, vote, log and snapshot (one in ./raftarium-data)
  --no-disk           keeps them only in memory, so a restart can lose committed entries
  --capabilities A,B  additions to Figure 2; use the same for all nodes
  --snapshot-after N  with snapshots: takes one every N applied entries; 0 for never (20)
  --join              waits to be added to a cluster with POST /members
  --cors ORIGIN       lets pages from this origin call the node, and lets it answer to that name; can be repeated
  --allow-faults      adds POST /fault/pause, resume, cut, heal and stop
  --help              shows this text

${capabilityList}

Ctrl-C stops it. It resumes when you start it in the same directory, with the same --id and --peers.`,

  clusterHelp: `Three Raft nodes on this machine, each in its own process, with an HTTP interface.

  ${formatCliInvocation('cluster')}

  --nodes N           the number of nodes, 1 to 9 (3)
  --port PORT         the first node’s port; the others use the next ones (7001)
  --heartbeat MS      how often a leader sends heartbeats (100)
  --election MS-MS    the range from which each election timeout is drawn (150-300)
  --data DIR          continues the cluster in this folder, with its options (a new temporary folder)
  --capabilities A,B  additions to Figure 2
  --snapshot-after N  with snapshots: a node takes one every N applied entries; 0 for never (20)
  --members S1,S2     the initial voters; the other nodes wait to be added (all)
  --page URL          the page that shows them (one that this command serves)
  --cors ORIGIN       lets pages from another origin call the nodes too; can be repeated
  --help              shows this text

${capabilityList}

Type a node’s name to kill its process, and type it again to restart it. Ctrl-C stops them all.
To watch your own nodes instead, add -- and their command. “--help --” lists the options for that.`,
  clusterStarted: (
    endpoints: readonly Endpoint[],
    folder: string,
    hasResumed: boolean,
    link: string,
  ) => `${formatEndpoints(endpoints)}

${hasResumed ? 'This cluster has resumed' : 'This is a new cluster'}. Its data is in ${folder}
To continue this cluster later, pass that folder as --data.

Open this link to watch them:
${link}

Type a node’s name to kill its process (kill -9), and type it again to restart it. Ctrl-C stops them all.`,
  nodeStopped: (id: string) => `${id} has stopped. Type ${id} to restart it from its disk.`,
  whichNode: (ids: readonly string[]) =>
    `Type one of ${ids.join(', ')}, or press Ctrl-C to stop them all.`,

  demo: {
    help: `Runs through an election, a request, a crash and a restart with three real processes, and checks each step.

  ${formatCliInvocation('demo:http')}

  --heartbeat MS    how often a leader sends heartbeats (100)
  --election MS-MS  the range from which each election timeout is drawn (150-300)
  --help            shows this text`,
    started: (endpoints: readonly Endpoint[]) =>
      `Three processes are running.\n${formatEndpoints(endpoints)}`,
    elected: (id: string, term: number) =>
      `✓ ${id} was elected in term ${term} and is still the leader.`,
    replicated: ({ index, command }: IndexedCommand, id: string) =>
      `✓ ${command}, sent to ${id}, is applied at index ${index} on all three.`,
    survived: (dead: string, id: string, term: number) =>
      `✓ ${dead} was killed (kill -9). ${id} leads in term ${term}.`,
    replicatedAfterCrash: ({ index, command }: IndexedCommand) =>
      `✓ ${command} is applied at index ${index} on the other two.`,
    caughtUp: (id: string) => `✓ ${id} was restarted with an empty log and has caught up.`,
    stableLeader: 'a stable leader',
    replyTo: (command: string) => `the reply to ${command}`,
    commandApplied: (command: string) => `${command} to be applied`,
  },
};
