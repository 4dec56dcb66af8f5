import { useCallback } from 'react';
import type { PeerKnowledge } from '../../../../teaching/explain/knowledge/knowledge-from-messages.js';
import {
  membershipInPerspective,
  type NodePerspective,
} from '../../../../teaching/explain/knowledge/node-perspective.js';
import { useWords } from '../../../ui/app-context.js';
import { PlayheadText } from '../../../ui/playhead-text.js';
import { useNodePerspective } from '../../../ui/use-node-view.js';
import { describeLastContact, describeKnownPeerState, useNodeViewWords } from './describe-peer.js';
import './node-view.css';

/** The viewing node's knowledge of each other node. */
export function PeerKnowledgeList() {
  const words = useNodeViewWords();
  const view = useNodePerspective();
  if (view === null) return null;
  const { knowledge } = view;
  return (
    <section className="group known-others">
      <h3>{words.others}</h3>
      <ul>
        {knowledge.others.map((peer) => (
          <PeerItem key={peer.id} peer={peer} view={view} />
        ))}
      </ul>
    </section>
  );
}

function PeerItem({
  peer,
  view,
}: {
  readonly peer: PeerKnowledge;
  readonly view: NodePerspective;
}) {
  const { knowledge } = view;
  const membership = membershipInPerspective(view, peer.id);
  const pageWords = useWords();
  const words = useNodeViewWords();
  const text = useCallback(
    (time: number) => describeLastContact(peer, knowledge, time, words),
    [knowledge, peer, words],
  );
  return (
    <li className="row">
      <b translate="no">{peer.id}</b>
      <span>
        {words.list(
          [
            membership === null ? '' : words.places[membership],
            describeKnownPeerState(peer, view, words, pageWords),
          ].filter((part) => part !== ''),
        )}
      </span>
      <small className="note">
        <PlayheadText text={text} />
      </small>
    </li>
  );
}
