import { useMemo, useState } from 'react';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { startsNewCluster, type World } from '../../../../core/simulation/world.js';
import { nodeInspectorWords } from '../../../../i18n/catalogs/node-inspector.js';
import { findReceivedExchange } from '../../../../teaching/explain/find-exchange-of-event.js';
import { headlineForMoment } from '../../../diagrams/headline/headline-content.js';
import {
  useWords,
  useApp,
  useAppState,
  useLocalizedCatalog,
  useWorldIgnoringTimers,
} from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { MessageInspector } from './message-inspector.js';
import { NodeInspector } from './node-inspector.js';
import { VariableTable } from './variable-table.js';
import '../../../ui/inspector-headings.css';
import './inspector.css';

/**
 * The Inspect tab. It shows the selection or the latest event, and all servers' variables. It renders no content while
 * hidden.
 */
export function Inspector(): Markup {
  const [ref, { width }] = useElementSize<HTMLDivElement>();
  return (
    <div ref={ref} className="inspector">
      {width > 0 && <InspectorParts />}
    </div>
  );
}

interface InspectedStep {
  readonly before: World;
  readonly after: World;
  readonly received: Exchange | null;
}

function InspectorParts(): Markup {
  const step = useInspectedStep();
  const world = useWorldIgnoringTimers();
  return (
    <>
      <div className="inspected">
        <InspectedSelection step={step} />
      </div>
      <VariableTable before={step?.before ?? world} after={step?.after ?? world} />
    </>
  );
}

/** The latest event of a paused run; null while it plays, because events then pass too fast to be read. */
function useInspectedStep(): InspectedStep | null {
  const { raftarium } = useApp();
  const after = useAppState(({ playing, moment }) => (playing ? null : moment.world));
  const branch = useAppState((state) => state.branch.id);
  return useMemo(() => {
    if (after === null) return null;
    const isFirst = after.events === 0 || startsNewCluster(after);
    const before = isFirst ? after : raftarium.runSource().at(branch, after.events - 1).world;
    // The previous world may be unavailable, because a live cluster discards its oldest moments.
    if (before.events >= after.events) return { before: after, after, received: null };
    return { before, after, received: findReceivedExchange(before, after) };
  }, [after, branch, raftarium]);
}

function InspectedSelection({ step }: { readonly step: InspectedStep | null }): Markup {
  const selection = useAppState((state) => state.selection);
  const viewer = useAppState(({ viewpoint }) => viewpoint?.node);
  if (selection?.kind === 'node') return <NodeInspector id={selection.id} />;
  if (selection?.kind === 'message')
    return <SelectedMessage key={selection.exchange.id} exchange={selection.exchange} />;
  if (viewer !== undefined) return <NodeInspector id={viewer} />;
  if (step?.received)
    return <MessageInspector exchange={step.received} isReply={step.received.phase === 'reply'} />;
  return <EventDescription />;
}

/**
 * Inspects the selected exchange. The message that was clicked stays on top, even when the selection moves from the
 * request to its reply.
 */
function SelectedMessage({ exchange }: { readonly exchange: Exchange }): Markup {
  const [isReply] = useState(exchange.phase === 'reply');
  return <MessageInspector exchange={exchange} isReply={isReply} />;
}

/** Describes an event that delivered no message, such as a timeout, a user action or a message loss. */
function EventDescription(): Markup {
  const words = useWords();
  const { hint } = useLocalizedCatalog(nodeInspectorWords);
  const moment = useAppState((state) => (state.playing ? null : state.moment));
  if (moment === null || moment.world.event.facts.length === 0)
    return <p className="faint">{hint}</p>;
  const { title, why = '' } = headlineForMoment(moment, words, moment.world.event.facts);
  return (
    <>
      <h2>{withNonBreakingPhrases(title)}</h2>
      <p className="muted">{withNonBreakingPhrases(why)}</p>
    </>
  );
}
