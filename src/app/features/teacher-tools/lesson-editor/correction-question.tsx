import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { decideKindOfEdit } from './lesson-editing-edition.js';

/** Keeps the field in which the author types above the question, which covers the bottom of the editor. */
function keepFocusInView(question: HTMLElement): () => void {
  const fields = question.parentElement!;
  fields.style.scrollPaddingBottom = `${question.offsetHeight + 8}px`;
  const focused = fields.querySelector('input:focus');
  focused?.scrollIntoView({ block: 'nearest' });
  return () => void fields.style.removeProperty('scroll-padding-bottom');
}

/** Asks whether the changes to a shared lesson are a correction or a new lesson. The author can type on meanwhile. */
export function CorrectionQuestion(): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().make.kindOfEdit;
  const question = useAnnouncedRef<HTMLParagraphElement>();
  return (
    <section
      className="correction-question form-card"
      aria-label={words.question}
      ref={keepFocusInView}
    >
      <p ref={question}>
        <strong>{words.question}</strong>
      </p>
      {(['correction', 'new-lesson'] as const).map((kind) => (
        <button key={kind} type="button" onClick={() => decideKindOfEdit(raftarium, kind)}>
          <b>{words[kind].label}</b> <small>{words[kind].effect}</small>
        </button>
      ))}
    </section>
  );
}
