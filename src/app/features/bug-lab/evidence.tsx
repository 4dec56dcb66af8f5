import { useMemo } from 'react';
import { evidenceOf, type Evidence } from '../../../teaching/explain/evidence.js';
import { flawOf } from '../../../teaching/explain/proof-gap.js';
import { proofOf } from '../../../teaching/explain/proof.js';
import { mistakesAt } from '../../../core/history/rerun.js';
import { diffOf, diffs, memoryOnlyDiff } from '../../../teaching/bug-lab/diffs.js';
import { hasFixedMembers } from '../../../core/raft/node.js';
import type { Violation } from '../../../core/safety/safety.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { Diff } from './diff.js';
import { MendButton } from './mend-button.js';
import { useLabWords, useProofWords } from './words.js';

/** The steps that led to a violation, the bug behind it, and the proof. */
export function EvidencePanel({ violation }: { readonly violation: Violation }) {
  const words = useProofWords();
  const { raftarium } = useApp();
  const branch = useSlice((state) => state.branch.id);
  const { broken, evidence, argument } = useMemo(() => {
    const run = raftarium.chronicle();
    const moment = run.at(branch, violation.event);
    const found = evidenceOf(run, branch, violation);
    const flaw = flawOf(violation, proofOf(moment, violation), found);
    const { servers } = moment.world;
    const size = servers.every(({ node }) => hasFixedMembers(node)) ? servers.length : null;
    const why = words.why(violation.property, flaw, size);
    return { broken: moment, evidence: found, argument: why };
  }, [branch, raftarium, violation, words]);
  const now = useSlice((state) => state.moment.world.events);
  const wrong = evidence.find((one) => one.wrong) ?? evidence.at(-1);
  const { safety } = useMessages();
  // After an earlier wrong step, a node can violate the property by following every rule.
  const isFault = ({ event }: Evidence) => event < violation.event || wrong?.event === event;
  const effects = evidence.filter((one) => one.wrong && !isFault(one));
  const harm = effects.find(({ step }) => step.kind === 'leader') ?? effects.at(-1);
  return (
    <section className="proof" aria-label={words.title}>
      <h3>
        {words.evidence} <span className="note">{words.goThere}</span>
      </h3>
      <ol className="evidence">
        {evidence.map((one) => {
          const { at, event, step } = one;
          const isWrong = one.wrong && isFault(one);
          const isHarm = one === harm;
          const sentence = words.step(step);
          return (
            <li key={`${event} ${sentence}`} className={isWrong ? 'wrong' : isHarm ? 'harm' : ''}>
              <button
                type="button"
                aria-current={event === now ? 'step' : undefined}
                onClick={() => raftarium.seek(event)}
              >
                <time>{formatMs(at)}</time>
                <i aria-hidden="true" />
                <span>
                  {isWrong && <span className="in-words">{words.wrongStep}: </span>}
                  {sentence}
                  {isHarm && <b> {safety.violatedAt(safety.properties[violation.property])}</b>}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
      <Blame broken={broken} />
      <Buttons violation={violation} first={wrong} />
      <h3>{argument.title}</h3>
      <p className="argument">{argument.text}</p>
    </section>
  );
}

type Broken = Parameters<typeof mistakesAt>[0];

/** The cause of the violation: an active bug, edited lines, or a cluster without a disk. */
function Blame({ broken }: { readonly broken: Broken }) {
  const words = useProofWords();
  const lab = useLabWords();
  const names = useMessages().mistakes;
  const on = mistakesAt(broken);
  if (on.length > 0) {
    return on.map(({ mistake, node }) => (
      <section key={`${mistake} ${node}`}>
        <h3>
          {words.mistake(names[mistake])} {node !== null && <span className="note">{node}</span>}
        </h3>
        <Diff lines={diffs[mistake]} />
        <p>{lab.what[mistake]}</p>
      </section>
    ));
  }
  const diff = diffOf(broken.world.edits);
  if (diff.length > 0) {
    return (
      <section>
        <h3>{words.edited}</h3>
        <Diff lines={diff} />
      </section>
    );
  }
  return broken.world.preset === 'memory-only' ? (
    <section>
      <h3>{words.memoryOnly}</h3>
      <Diff lines={memoryOnlyDiff} />
    </section>
  ) : (
    <p>
      {broken.world.capabilities.includes('lease-reads')
        ? words.noMistakeWithLeases
        : words.noMistake}
    </p>
  );
}

interface ButtonsProps {
  readonly violation: Violation;
  readonly first: { readonly at: number; readonly event: number } | undefined;
}

/** Buttons to rerun without the bug, and to jump to the first wrong step or to the violation. */
function Buttons({ violation, first }: ButtonsProps) {
  const words = useProofWords();
  const { raftarium } = useApp();
  const now = useSlice((state) => state.moment.world.events);
  const { event, at } = violation;
  return (
    <div className="choices">
      <MendButton violation={violation} />
      {first !== undefined && first.event !== event && (
        <button type="button" onClick={() => raftarium.seek(first.event)}>
          {words.goTo(formatMs(first.at))}
        </button>
      )}
      {now !== event && (
        <button type="button" onClick={() => raftarium.seek(event)}>
          {words.goTo(formatMs(at))}
        </button>
      )}
    </div>
  );
}
