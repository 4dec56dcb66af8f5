import { useMessages, useSlice } from '../../ui/app-context.js';
import { useCaption } from './use-caption.js';
import { Said } from './headline-text.js';
import { Why } from './why.js';

export function Happening() {
  const words = useMessages();
  const unseen = useSlice((state) => state.stoppedUnseen);
  const { title, why, section } = useCaption();
  return (
    <Said
      title={title}
      why={unseen ? words.transport.hidden : why}
      cite={section && words.sections(section)}
    >
      <Why />
    </Said>
  );
}
