import { Play } from 'lucide-react';
import { useState } from 'react';
import { needsOf } from '../../../core/edits/lines.js';
import { mistakesAt } from '../../../core/history/rerun.js';
import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import { clusterFor } from '../../../teaching/bug-lab/cluster.js';
import { diffs } from '../../../teaching/bug-lab/diffs.js';
import type { Harm } from '../../../teaching/bug-lab/repro-builders.js';
import type { Figures } from '../../../teaching/bug-lab/metrics.js';
import { runs } from '../../../teaching/bug-lab/repros.js';
import { wild } from '../../../teaching/bug-lab/real-world-reports.js';
import { mistakes, type MistakeName } from '../../../core/edits/bugs.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { asHeading } from '../../ui/terms.js';
import { Diff } from './diff.js';
import { FiguresTable } from './figures.js';
import { mend } from './rerun-without-bug.js';
import { showMistake } from './show-mistake.js';
import { useLabWords, useProofWords } from './words.js';

interface Props {
  readonly mistake: MistakeName;
  /** Called when the page should show the run. */
  readonly onDone: () => void;
}

/** One bug: a short description, its lines, its effect, and the available actions. */
export function MistakeCard({ mistake, onDone }: Props) {
  const words = useLabWords();
  const names = useMessages().mistakes;
  const { breaks } = runs[mistake];
  return (
    <section className="lab-card" aria-label={names[mistake]}>
      <h3>{asHeading(names[mistake])}</h3>
      <p>{words.what[mistake]}</p>
      <Diff lines={diffs[mistake]} />
      <p className="harm">
        <span>{words.breaks}</span> <b>{useHarm(breaks)}</b>
      </p>
      <Needs mistake={mistake} />
      {isFigure(breaks) && <FiguresTable mistake={mistake} figure={breaks} />}
      <Sightings mistake={mistake} />
      <Controls mistake={mistake} onDone={onDone} />
    </section>
  );
}

function useHarm(harm: Harm): string {
  const words = useLabWords();
  const { properties } = useMessages().safety;
  return harm in properties
    ? properties[harm as keyof typeof properties]
    : words.harms[harm as keyof typeof words.harms];
}

function isFigure(harm: Harm): harm is keyof Figures {
  return harm !== 'panic' && !harm.includes('-');
}

function Needs({ mistake }: { readonly mistake: MistakeName }) {
  const words = useLabWords();
  const names = useWordsOf(whichRaftWords).names;
  const needs = needsOf(mistakes[mistake]);
  if (needs.length === 0) return null;
  return (
    <p className="harm">
      <span>{words.needs}</span> {needs.map((need) => asHeading(names[need])).join(' + ')}
    </p>
  );
}

function Sightings({ mistake }: { readonly mistake: MistakeName }) {
  const words = useLabWords();
  const seen = wild[mistake];
  if (seen === undefined) return null;
  return (
    <p className="sightings">
      <span>{words.seen}</span>{' '}
      {seen.map(({ title, url }) => (
        <a key={url} href={url} target="_blank" rel="noreferrer">
          {title}
        </a>
      ))}
    </p>
  );
}

function Controls({ mistake, onDone }: Props) {
  const words = useLabWords();
  const proof = useProofWords();
  const names = useMessages().mistakes;
  const { raftarium } = useApp();
  const moment = useSlice((state) => state.moment);
  const [node, setNode] = useState<string | null>(null);
  const here = mistakesAt(moment).filter((one) => one.mistake === mistake);
  const ids = moment.world.servers.map(({ id }) => id);
  const cluster = clusterFor(mistake, moment.world);

  function show(): void {
    showMistake(raftarium, mistake);
    onDone();
  }

  function put(what: MistakeName | null, where: string | null): void {
    if (what !== null && cluster !== null) raftarium.dispatch(cluster);
    raftarium.dispatch({ do: 'mistake', mistake: what, node: where });
    onDone();
  }

  return (
    <div className="lab-controls">
      {here.map((one) => (
        <p key={one.node} className="on">
          {words.on(one.node)}{' '}
          <button type="button" onClick={() => put(null, one.node)}>
            {words.takeOut}
          </button>
        </p>
      ))}
      {here.length > 0 && (
        <p>
          <button
            type="button"
            onClick={() => {
              void mend(raftarium, moment, proof.mended.branch(names[mistake]));
              onDone();
            }}
          >
            {words.mend}
          </button>{' '}
          <span className="note">{words.mendNote}</span>
        </p>
      )}
      <div className="choices">
        <button type="button" className="primary" onClick={show}>
          <Play size={15} fill="currentColor" aria-hidden="true" /> {words.showIt}
        </button>
        <button type="button" onClick={() => put(mistake, node)}>
          {words.putOn}
        </button>
        <label>
          <span>{words.where}</span>{' '}
          <select
            value={node ?? ''}
            onChange={({ target }) => setNode(target.value === '' ? null : target.value)}
          >
            <option value="">{words.everywhere}</option>
            {ids.map((id) => (
              <option key={id} value={id}>
                {id}
              </option>
            ))}
          </select>
        </label>
      </div>
      {cluster !== null && <p className="note">{words.restarts}</p>}
    </div>
  );
}
