import { ArrowLeft } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { foldWords } from '../../../i18n/catalogs/fold.js';
import { lastUnfollowed } from '../../../external/trace-replay/unfollowed.js';
import type { Server } from '../../../core/server/server.js';
import { leaderOf, rulesOf, serverOf } from '../../../core/simulation/world.js';
import { looksTheSame } from '../../store/equal-ignoring-timers.js';
import { useApp, useIsSeen, useSlice, useWatched, useWordsOf } from '../../ui/app-context.js';
import { isOpaque } from '../../diagrams/log/applied.js';
import { EdgeButtons } from './edge.js';
import { fateInWords, fateOf } from './fate.js';
import { flyToTable } from './flying.js';
import { Key, Logs } from './logs.js';
import { withSnapshot } from './preview.js';
import type { Slide } from './slider.js';
import { Besides, Table } from './table.js';
import './fold.css';

interface Place {
  readonly node: string;
  readonly index: number;
}

/** All logs beside the key-value table of the selected node, or of the leader. */
export function Fold() {
  const { raftarium } = useApp();
  const words = useWordsOf(foldWords);
  const moment = useSlice(
    (state) => state.moment,
    (a, b) => looksTheSame(a.world, b.world),
  );
  const { world } = moment;
  const selected = useSlice(({ selection }) => (selection?.kind === 'node' ? selection.id : ''));
  const chosen = serverOf(world, selected) ?? leaderOf(world) ?? (world.servers[0] as Server);
  const edge = useEdge(chosen);
  const upTo = edge?.value ?? 0;
  const preview = useMemo(() => withSnapshot(world, chosen, upTo), [chosen, upTo, world]);
  const server = serverOf(preview, chosen.id) ?? chosen;
  const { snapshot } = server.node.log;
  const { log, lastApplied } = chosen.node;
  const unfollowed = useMemo(() => lastUnfollowed(log, lastApplied), [log, lastApplied]);

  const [pointed, point] = useState<Place>({ node: '', index: 0 });
  const isUnknown = world.servers.some(({ node }) => isOpaque(node.log.snapshot));
  const fate = useMemo(() => {
    const owner = serverOf(moment.world, pointed.node);
    const isThere = owner !== undefined && pointed.index <= owner.node.log.length;
    return isThere && !isUnknown ? fateOf(moment, owner, pointed.index) : null;
  }, [isUnknown, moment, pointed.index, pointed.node]);
  const [what, since] =
    fate === null ? ['', isUnknown ? words.unknown : words.point] : fateInWords(fate, words);

  // The next scenario or lesson begins with its cluster in view. A page that has only just opened keeps its view.
  useEffect(
    () =>
      raftarium.store.subscribe(({ subject }, before) => {
        if (subject !== before.subject && before.moment.world.events > 0) raftarium.show('cluster');
      }),
    [raftarium],
  );

  const values = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // This view was opened by keyboard from the log, which is hidden now.
    if (document.querySelector('.log :focus') !== null) values.current?.focus();
  }, []);
  useEffect(() => {
    const row = values.current?.querySelector<HTMLElement>('tr:has(.pointed)');
    if (pointed.index > 0 && row)
      values.current?.scrollTo({
        top: row.offsetTop + row.offsetHeight + 2 - values.current.clientHeight,
      });
  }, [pointed.index]);

  return (
    <section className="folding" aria-label={words.name} onAnimationStart={flyToTable}>
      <div>
        <Logs
          {...{ world, preview, edge, fate }}
          chosen={chosen.id}
          onPoint={(node, index) => point({ node, index })}
        />
        <Key skips={world.capabilities.includes('sessions')} />
        {edge !== null && <EdgeButtons node={chosen.id} edge={edge} />}
        <div className="fold-values">
          <header>
            <h2>{words.title(chosen.id)}</h2>
            <button type="button" onClick={() => raftarium.show('cluster')}>
              <ArrowLeft size="1.1em" aria-hidden="true" /> {words.close}
            </button>
          </header>
          <p className="idea">{words.idea}</p>
          {!isUnknown && (
            <div ref={values} role="group" aria-label={words.title(chosen.id)} tabIndex={0}>
              {unfollowed > 0 && <p className="note">{words.unfollowed(unfollowed)}</p>}
              <Table server={server} isPlanned={preview !== world} fate={fate} />
              {snapshot !== null && <Besides snapshot={snapshot} />}
            </div>
          )}
          <p className="entry-fate">
            <b>{what}</b> {since}
          </p>
        </div>
      </div>
    </section>
  );
}

/**
 * The slider for a node's snapshot index; null if the user cannot make it take one. A preview ends when the run moves
 * on.
 */
function useEdge({ id, node, status }: Server): Slide | null {
  const { raftarium } = useApp();
  const compacts = useSlice(({ moment }) => rulesOf(moment.world).compacts());
  const isObserved = [useWatched(), useIsSeen()].includes(true);
  const [planned, plan] = useState<(Place & { readonly at: object }) | null>(null);
  const holds = useSlice(({ moment }) => planned?.at === moment && planned.node === id);
  if (!compacts || isObserved || status !== 'up') return null;
  const min = node.log.start;
  return {
    min,
    max: Math.max(min, Math.min(node.lastApplied, node.log.length)),
    value: holds && planned !== null ? Math.max(min, planned.index) : min,
    onChange(index) {
      raftarium.pause();
      plan({ node: id, index, at: raftarium.store.getState().moment });
    },
  };
}
