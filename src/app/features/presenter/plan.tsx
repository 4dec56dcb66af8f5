import { ArrowDown, ArrowUp, Presentation, X } from 'lucide-react';
import { Suspense, useId, useState } from 'react';
import { presentingWords } from '../../../i18n/catalogs/presenting.js';
import { lessonNames } from '../../../teaching/scenarios/lessons.js';
import { topics, type Topic } from '../../../teaching/scenarios/names.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { useScenarioWords } from '../scenarios/words.js';
import { pageAddress } from '../share/address.js';
import { CopyField } from '../../ui/copy-field.js';
import { hashOf, ITEMS, nameOf, type Item } from './order.js';
import { draft, keepDraft } from './draft.js';
import { openClass } from './teaching.js';
import { useTitles } from './titles.js';
import './plan.css';

/** Puts lessons and scenarios into an order, for a link that opens them one after the other. */
export function ClassPlan() {
  return (
    <Suspense>
      <Plan />
    </Suspense>
  );
}

function Plan() {
  const { plan } = useWordsOf(presentingWords);
  const { raftarium } = useApp();
  const taught = useSlice((state) => state.lecture?.items);
  const [names, setNames] = useState<readonly string[]>(() => taught ?? draft());
  const [copied, setCopied] = useState(false);
  const titleFor = useTitles();
  const items = names.flatMap((name) => ITEMS.find((item) => nameOf(item) === name) ?? []);
  const hash = hashOf({ items, at: 0 });
  const link = `${pageAddress()}${hash}`;

  function change(next: readonly string[]): void {
    setNames(next);
    keepDraft(next);
    setCopied(false);
  }
  const moved = (from: number, to: number) => {
    const rest = names.toSpliced(from, 1);
    change(rest.toSpliced(to, 0, names[from] as string));
  };

  return (
    <div className="class-plan">
      <p className="note">{plan.intro}</p>
      <ol>
        {items.map((item, i) => {
          const title = titleFor(item);
          return (
            // An item can occur twice, and only its position tells them apart.
            // oxlint-disable-next-line react/no-array-index-key
            <li key={`${i} ${nameOf(item)}`}>
              <span>{title}</span>
              <button
                type="button"
                className="icon"
                disabled={i === 0}
                aria-label={plan.earlier(title)}
                title={plan.earlier(title)}
                onClick={() => moved(i, i - 1)}
              >
                <ArrowUp size={18} />
              </button>
              <button
                type="button"
                className="icon"
                disabled={i === items.length - 1}
                aria-label={plan.later(title)}
                title={plan.later(title)}
                onClick={() => moved(i, i + 1)}
              >
                <ArrowDown size={18} />
              </button>
              <button
                type="button"
                className="icon"
                aria-label={plan.remove(title)}
                title={plan.remove(title)}
                onClick={() => change(names.toSpliced(i, 1))}
              >
                <X size={18} />
              </button>
            </li>
          );
        })}
      </ol>
      <Adding titleFor={titleFor} onAdd={(name) => change([...names, name])} />
      {items.length > 0 && (
        <footer>
          <CopyField
            label={plan.link}
            value={link}
            fresh={() => Promise.resolve(link)}
            onCopied={() => setCopied(true)}
          >
            {copied ? plan.copied : plan.copy}
          </CopyField>
          <button type="button" className="primary" onClick={() => void openClass(raftarium, hash)}>
            <Presentation size={17} aria-hidden="true" /> {plan.start}
          </button>
        </footer>
      )}
    </div>
  );
}

function Adding({
  titleFor,
  onAdd,
}: {
  readonly titleFor: (item: Item) => string;
  readonly onAdd: (name: string) => void;
}) {
  const { plan } = useWordsOf(presentingWords);
  const words = useScenarioWords();
  const [chosen, setChosen] = useState(nameOf(ITEMS[0] as Item));
  const id = useId();
  const option = (item: Item) => (
    <option key={nameOf(item)} value={nameOf(item)}>
      {titleFor(item)}
    </option>
  );
  return (
    <p className="row">
      <label htmlFor={id}>{plan.what}</label>
      <select id={id} value={chosen} onChange={(event) => setChosen(event.target.value)}>
        <optgroup label={plan.lessons}>{lessonNames.map((lesson) => option({ lesson }))}</optgroup>
        {(Object.keys(topics) as Topic[]).map((topic) => (
          <optgroup key={topic} label={words.topics[topic]}>
            {topics[topic].map((scenario) => option({ scenario }))}
          </optgroup>
        ))}
      </select>
      <button type="button" onClick={() => onAdd(chosen)}>
        {plan.add}
      </button>
    </p>
  );
}
