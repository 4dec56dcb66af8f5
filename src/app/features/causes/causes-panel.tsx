import { ArrowLeft, ArrowRight, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type {
  CausalLink,
  CausalStep,
  CausalChain,
} from '../../../teaching/explain/causes/causal-chain.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { causesWords } from '../../../i18n/catalogs/causes.js';
import type { CausesWords } from '../../../i18n/en/causes.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import { RPC_NAMES } from '../../../i18n/rpc-names.js';
import { useAnnouncedRef } from '../../ui/use-announced-ref.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../ui/app-context.js';
import { useWordsWithoutBrokenRules } from '../../ui/use-run-words.js';
import { formatMs } from '../../ui/formatting.js';
import { findAdjacentCause, seekAdjacentCause } from './explain-actions.js';
import { causeNumberOf } from './chain-queries.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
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
  const currentIndex = steps.findIndex(({ event }) => event === currentEvent);
  const [first, last] = [steps[0] as CausalStep, steps.at(-1) as CausalStep];

  return (
    <div className="causes-panel">
      <header className="row spread">
        <p className="why panel-title" ref={text}>
          <span>{formatFactHeadline(facts, fact).title}</span>
          <small>
            {steps.length === 1 && first.ends === 'far'
              ? words.ends.far
              : words.summary(steps.length - 1, formatMs(last.at - first.at))}
          </small>
        </p>
        <div className="cause-buttons line" role="group" aria-label={words.previous}>
          <AdjacentCauseButton {...{ chain, words, currentEvent }} direction={-1} />
          <span className="place">
            {currentIndex >= 0 && words.place(currentIndex + 1, steps.length)}
          </span>
          <AdjacentCauseButton {...{ chain, words, currentEvent }} direction={1} />
          <button
            type="button"
            className="icon"
            aria-label={words.close}
            title={words.close}
            onClick={() => raftarium.highlightCauses(null)}
          >
            <X size={17} />
          </button>
        </div>
      </header>
      <ol aria-label={words.list}>
        {steps.toReversed().map((step) => (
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

function AdjacentCauseButton({
  chain,
  direction,
  words,
  currentEvent,
}: Props & { readonly direction: 1 | -1; readonly currentEvent: number }) {
  const { raftarium } = useApp();
  const isBack = direction === -1;
  return (
    <button
      type="button"
      className="icon"
      aria-label={isBack ? words.previous : words.next}
      title={isBack ? words.previous : words.next}
      disabled={findAdjacentCause(chain, currentEvent, direction) === null}
      onClick={() => seekAdjacentCause(raftarium, chain, direction)}
    >
      {isBack ? <ArrowLeft size={17} /> : <ArrowRight size={17} />}
    </button>
  );
}

/** A step: its number, event and time, and how it led to the next one. */
function CauseItem({
  step,
  chain,
  words,
  isCurrent,
}: Props & { readonly step: CausalStep; readonly isCurrent: boolean }) {
  const { raftarium } = useApp();
  const { event, at, leads, ends } = step;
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
      onClick={() => raftarium.seekEvent(event)}
    >
      <b className="counter">{causeNumberOf(chain, event)}</b>
      <span className="what">
        <CauseSentence step={step} words={words} />
        {event === chain.effect && <FullReason chain={chain} words={words} />}
        {leads.map((lead) => (
          <small className="detail" key={`${lead.to} ${lead.way.by}`}>
            <b>→ {causeNumberOf(chain, lead.to)}</b> {describeLink(lead, words)}
          </small>
        ))}
        {ends !== null && <small className="ends faint detail">{words.ends[ends]}</small>}
      </span>
      <time className="caption faint">{formatMs(at)}</time>
    </button>
  );
}

/** The details that the headline leaves out: the compared values, and each reply to a client. */
function FullReason({ chain: { fact, replies }, words }: Props) {
  const { facts } = useWordsWithoutBrokenRules();
  const reason = fact && formatFactHeadline(facts, fact).why;
  const titles = replies.map((reply) => formatFactHeadline(facts, reply).title);
  return (
    <>
      {reason && <small className="detail">{reason}</small>}
      {titles.length > 0 && <small className="detail">{titles.join(words.between)}</small>}
    </>
  );
}

function CauseSentence({ step, words }: Pick<Props, 'words'> & { readonly step: CausalStep }) {
  const { facts } = useWords();
  if (step.facts.length === 0) return <>{words.start}</>;
  return <>{step.facts.map((fact) => formatFactHeadline(facts, fact).title).join(words.between)}</>;
}

/** The connection between two steps, for example "by RequestVote, 11 ms". */
function describeLink({ way, after }: CausalLink, words: CausesWords): string {
  if (way.by === 'state') return words.causeKinds[way.stateKind];
  const ms = Math.round(after);
  if (way.by === 'timer') return words.timer(ms);
  const { exchange } = way.flight;
  const { path, phase } = exchange;
  if (phase === 'reply') return words.reply(ms);
  return path === '/request' ? words.forwarded(ms) : words.rpc(RPC_NAMES[path], ms);
}
