import { useEffect, useMemo, useRef } from 'react';
import { reasonPhrase } from '../../../../i18n/describe/reasons.js';
import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import type { CausalStep, CausalChain } from '../../../../teaching/explain/causes/causal-chain.js';
import { findTimerResult } from '../../../../teaching/episodes/timer-result.js';
import type { Fact } from '../../../../core/simulation/facts.js';
import { causesWords } from '../../../../i18n/catalogs/causes.js';
import type { CausesWords } from '../../../../i18n/en/causes.js';
import { formatWinReasons } from '../../../../i18n/format-win-reasons.js';
import { formatPhrase, joinSentences } from '../../../../i18n/phrases.js';
import { firstReason } from '../../../../teaching/headline/choose-reason.js';
import { listTimerReasons } from '../../../../teaching/headline/reasons/cause-reasons.js';
import { useFactReason } from '../../../ui/fact-headline.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { formatMs } from '../../../ui/formatting.js';
import { causeNumberOf } from './chain-queries.js';
import { useCausalChain } from '../../../ui/use-causal-chain.js';
import './causes.css';

/** The causes of the explained event, step by step. Pressing a step jumps to it. */
export function CausesPanel() {
  const words = useLocalizedCatalog(causesWords);
  const chain = useCausalChain();
  if (chain === null) return null;
  return chain.fact === null ? (
    <UntracedEntry chain={chain} words={words} />
  ) : (
    <CauseList key={chain.effect} chain={chain} fact={chain.fact} words={words} />
  );
}

interface Props {
  readonly chain: CausalChain;
  readonly words: CausesWords;
}

function UntracedEntry({ chain: { entry, effect }, words }: Props) {
  const text = useAnnouncedRef<HTMLParagraphElement>();
  if (entry === undefined) return null;
  const describe = effect === 0 ? words.initialEntry : words.untracedEntry;
  return (
    <p className="empty" ref={text}>
      {describe(entry.node, entry.index)}
    </p>
  );
}

function CauseList({ chain, fact, words }: Props & { readonly fact: Fact }) {
  const { raftarium } = useApp();
  const { facts } = useWords();
  const currentEvent = useAppState((state) => state.moment.world.events);
  const { steps } = chain;
  const text = useAnnouncedRef<HTMLParagraphElement>();
  // A race between timers that the user has set is explained as in the headline.
  const { race, reason } = useMemo(() => {
    const moment = raftarium.run().at(chain.branch, chain.effect);
    const result = chain.winReasons ? findTimerResult(moment) : null;
    return { race: result?.kind, reason: firstReason(listTimerReasons(result), moment) };
  }, [raftarium, chain]);
  const isExplained = race === 'unopposed' || race === 'contested';
  const summary = [
    ...(reason && (isExplained || race === 'earlier-reset')
      ? [formatPhrase(facts, reasonPhrase(reason))]
      : []),
    ...(isExplained ? [] : summarizeCauses(chain, words)),
  ];

  return (
    <div className="causes-panel">
      <header className="row spread">
        <p className="why panel-title">{formatFactTitle(facts, fact)}</p>
        <button type="button" className="compact" onClick={() => raftarium.closeCauses()}>
          {words.close}
        </button>
      </header>
      <p className="cause-summary" ref={text}>
        {withNonBreakingPhrases(joinSentences(facts, summary))}
      </p>
      <ol aria-label={words.list}>
        {steps.map((step) => (
          <li key={step.event}>
            <CauseItem
              step={step}
              chain={chain}
              words={words}
              isCurrent={step.event === currentEvent}
            />
          </li>
        ))}
      </ol>
    </div>
  );
}

/** Says why a server won its election, or else whether the causes are incomplete. */
function summarizeCauses(
  { fact, steps, winReasons = [] }: CausalChain,
  words: CausesWords,
): readonly string[] {
  if (fact?.kind === 'became-leader' && winReasons.length > 0)
    return formatWinReasons(winReasons, fact.node, words);
  return steps.some(({ ends }) => ends === 'far') ? [words.incomplete] : [];
}

/** A step: its number in the diagrams, its headline with the reason, and its time. */
function CauseItem({
  step,
  chain,
  words,
  isCurrent,
}: Props & { readonly step: CausalStep; readonly isCurrent: boolean }) {
  const { raftarium } = useApp();
  const { event, at } = step;
  const button = useRef<HTMLButtonElement>(null);
  const wasCurrent = useRef(isCurrent);
  // Don't scroll when the panel opens, because a violation above the list must be seen first.
  useEffect(() => {
    if (isCurrent && !wasCurrent.current) button.current?.scrollIntoView({ block: 'nearest' });
    wasCurrent.current = isCurrent;
  }, [isCurrent]);

  return (
    <button
      type="button"
      ref={button}
      className={isCurrent ? 'list-button here' : 'list-button'}
      aria-current={isCurrent ? 'step' : undefined}
      onClick={() => raftarium.seekKeepingCauses(event)}
    >
      <b className="counter">{causeNumberOf(chain, event)}</b>
      <span className="what">
        <CauseText {...{ step, chain, words }} />
      </span>
      <time className="caption faint">{formatMs(at)} ms</time>
    </button>
  );
}

/** The headlines of a step and the reason for the last one. The explained event adds its replies to clients. */
function CauseText({ step, chain, words }: Props & { readonly step: CausalStep }) {
  const { facts } = useWords();
  const isEffect = step.event === chain.effect;
  const main = isEffect ? chain.fact : step.facts.at(-1);
  const why = useFactReason(main);
  if (main == null) return <>{words.start}</>;
  const titlesOf = (some: readonly Fact[]) =>
    some.map((fact) => formatFactTitle(facts, fact)).join(words.between);
  // Such a step matters only because it set a timer or sent a heartbeat, which its reason is not about.
  const isRoutine = step.ends === 'timer' || step.ends === 'routine';
  return (
    <>
      {titlesOf(step.facts)}
      {!isRoutine && why && <small className="detail">{withNonBreakingPhrases(why)}</small>}
      {isEffect && <small className="detail">{titlesOf(chain.replies)}</small>}
    </>
  );
}
