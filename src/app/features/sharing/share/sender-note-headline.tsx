import { shareWords } from '../../../../i18n/catalogs/share.js';
import { visibleSenderNote } from '../../../store/actions/view-actions.js';
import { textDirectionOf } from '../../../ui/text-direction.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import './share-form.css';

/**
 * Shows the note that a link's sender attached to this moment. A button dismisses the note and restores the normal
 * headline.
 */
export function SenderNoteHeadline() {
  const words = useLocalizedCatalog(shareWords);
  const { raftarium } = useApp();
  const text = useAppState(visibleSenderNote);
  const textRef = useAnnouncedRef<HTMLParagraphElement>();
  return (
    <div className="banner sender-note">
      <p ref={textRef}>
        {words.sendersNote} <q dir={textDirectionOf(text ?? '')}>{text}</q>
      </p>
      <button type="button" onClick={() => raftarium.setSenderNote(null)}>
        {words.read}
      </button>
    </div>
  );
}
