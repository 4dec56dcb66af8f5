import { useState } from 'react';
import { useStore } from 'zustand';
import { isVoter } from '../../../../core/raft/configuration.js';
import { configurationOf } from '../../../../core/raft/node.js';
import { findServer } from '../../../../core/simulation/world.js';
import type { ClusterAttachment } from '../../../store/live-cluster/cluster-attachment.js';
import { useApp, useWords } from '../../../ui/app-context.js';
import { ModalDialog } from '../../../ui/dialog.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import { simulateLiveFaultsInNewTab } from './simulate-live-faults.js';
import { useLiveClusterWords } from './words.js';

/**
 * A button whose label says that the cluster is a real etcd. It opens a dialog with an explanation and etcdctl
 * commands.
 */
export function EtcdInfoButton({
  attachment,
  version,
}: {
  readonly attachment: ClusterAttachment;
  readonly version: string;
}) {
  const { bar, etcd: words } = useLiveClusterWords();
  const { close } = useWords();
  const [isOpen, setOpen] = useState(false);
  const { raftarium } = useApp();

  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        {bar.etcd(version)}
      </button>
      {isOpen && (
        <ModalDialog
          title={words.title(version)}
          closeLabel={close}
          className="cluster-info"
          onClose={() => setOpen(false)}
        >
          <p>{words.intro}</p>
          <p>{words.unsure}</p>
          <button
            type="button"
            onClick={() => {
              setOpen(false);
              simulateLiveFaultsInNewTab(raftarium, attachment);
            }}
          >
            {words.again}
          </button>
          <p className="note">{words.againNote}</p>
          <EtcdctlCommands attachment={attachment} />
          <h3>{words.snapshots}</h3>
          <p>{words.snapshotsNote}</p>
        </ModalDialog>
      )}
    </>
  );
}

/**
 * The suggested port for a new member is this base plus the member's number. Existing members use higher, random ports.
 */
const PEER_PORT_BASE = 9800;

function EtcdctlCommands({ attachment }: { readonly attachment: ClusterAttachment }) {
  const words = useLiveClusterWords().etcd;
  const nodes = useStore(attachment.store, (state) => state.nodes);
  // Prefer running voters as endpoints, because learners reject writes and etcdctl would wait for a paused member.
  const serving = nodes.filter(({ id }) => {
    const server = findServer(attachment.run.tip.world, id);
    return server?.status === 'up' && isVoter(configurationOf(server.node), id);
  });
  const endpoints = (serving.length > 0 ? serving : nodes).flatMap(
    ({ info }) => info?.etcd?.client ?? [],
  );
  const endpointsFlag = `--endpoints=${endpoints.join()}`;
  const nextNumber = nodes.length + 1;
  const addArguments = `member add S${nextNumber} --learner --peer-urls=http://127.0.0.1:${PEER_PORT_BASE + nextNumber}`;
  return (
    <>
      <CopyableCommand
        title={words.write}
        note={words.writeNote}
        line={`etcdctl put x 5 ${endpointsFlag}`}
      />
      <CopyableCommand
        title={words.add}
        note={words.addNote}
        line={`etcdctl ${addArguments} ${endpointsFlag}`}
      />
    </>
  );
}

function CopyableCommand({
  title,
  note,
  line,
}: Readonly<Record<'title' | 'note' | 'line', string>>) {
  const words = useLiveClusterWords().etcd;
  const [copied, setCopied] = useState(false);
  return (
    <>
      <h3>{title}</h3>
      <CopyableTextField
        label={title}
        value={line}
        getLatest={() => Promise.resolve(line)}
        onCopied={() => setCopied(true)}
      >
        {words.copy}
      </CopyableTextField>
      <p className="note" role="status">
        {copied ? words.copied : note}
      </p>
    </>
  );
}
