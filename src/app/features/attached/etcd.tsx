import { useState } from 'react';
import { isVoter } from '../../../core/raft/configuration.js';
import { configurationOf } from '../../../core/raft/node.js';
import { serverOf } from '../../../core/simulation/world.js';
import type { Attachment } from '../../store/attached/attachment.js';
import { useApp, useMessages } from '../../ui/app-context.js';
import { Dialog } from '../../ui/dialog.js';
import { CopyField } from '../../ui/copy-field.js';
import { simulate } from './simulate.js';
import { useView } from './use-attachment.js';
import { useLiveWords } from './words.js';

/** Says in the top bar that this is a real etcd. A click explains it, and how to write with etcdctl. */
export function AboutEtcd({
  attachment,
  version,
}: {
  readonly attachment: Attachment;
  readonly version: string;
}) {
  const { bar, etcd: words } = useLiveWords();
  const { close } = useMessages().help;
  const [isOpen, setOpen] = useState(false);
  const { raftarium } = useApp();

  return (
    <>
      <button type="button" className="attached" onClick={() => setOpen(true)}>
        {bar.etcd(version)}
      </button>
      {isOpen && (
        <Dialog
          title={words.title(version)}
          close={close}
          className="attach etcd"
          onClose={() => setOpen(false)}
        >
          <p>{words.intro}</p>
          <p>{words.unsure}</p>
          <button
            type="button"
            onClick={() => {
              setOpen(false);
              simulate(raftarium, attachment);
            }}
          >
            {words.again}
          </button>
          <p className="note">{words.againNote}</p>
          <Commands attachment={attachment} />
          <h3>{words.snapshots}</h3>
          <p>{words.snapshotsNote}</p>
        </Dialog>
      )}
    </>
  );
}

/** The port suggested for a new member is this plus its number. The members' random ports are higher. */
const PEER_PORTS = 9800;

function Commands({ attachment }: { readonly attachment: Attachment }) {
  const words = useLiveWords().etcd;
  const nodes = useView(attachment, (state) => state.nodes);
  // Learners reject writes, and etcdctl would wait for a paused member.
  const serving = nodes.filter(({ id }) => {
    const server = serverOf(attachment.chronicle.tip.world, id);
    return server?.status === 'up' && isVoter(configurationOf(server.node), id);
  });
  const endpoints = (serving.length > 0 ? serving : nodes).flatMap(
    ({ met }) => met?.etcd?.client ?? [],
  );
  const at = `--endpoints=${endpoints.join()}`;
  const next = nodes.length + 1;
  const add = `member add S${next} --learner --peer-urls=http://127.0.0.1:${PEER_PORTS + next}`;
  return (
    <>
      <Line title={words.write} note={words.writeNote} line={`etcdctl put x 5 ${at}`} />
      <Line title={words.add} note={words.addNote} line={`etcdctl ${add} ${at}`} />
    </>
  );
}

function Line({ title, note, line }: Readonly<Record<'title' | 'note' | 'line', string>>) {
  const words = useLiveWords().etcd;
  const [copied, setCopied] = useState(false);
  return (
    <>
      <h3>{title}</h3>
      <CopyField
        label={title}
        value={line}
        fresh={() => Promise.resolve(line)}
        onCopied={() => setCopied(true)}
      >
        {words.copy}
      </CopyField>
      <p className="note" role="status">
        {copied ? words.copied : note}
      </p>
    </>
  );
}
