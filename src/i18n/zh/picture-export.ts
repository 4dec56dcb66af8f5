import type { PictureExportWords } from '../en/picture-export.js';

export const zhPictureExport: PictureExportWords = {
  title: '用于幻灯片的图片',
  subject: '内容',
  subjects: {
    all: '与屏幕一致',
    stage: '集群',
    log: '日志',
    replication: '日志复制',
    'space-time': '时空图',
  },
  svg: '保存为 SVG',
  png: '保存为 PNG',
  copy: '复制图片',
  note: '当前时刻的画面，1920 × 1080。SVG 可在 Inkscape 或 PowerPoint 中修改，文字仍可编辑。',
  saved: (name) => `已保存为 ${name}。`,
  copied: '已复制，可粘贴到幻灯片中。',
  failed: '这个浏览器无法生成这种文件。',
  handOut: {
    print: '打印或保存为 PDF',
    note: '每一站占一页，比例为 16:9。要保存为文件，请在打印对话框中选择 PDF。',
    progress: '正在生成页面',
    cancel: '取消',
    failed: (title) => `无法打印“${title}”。请确认它能打开，然后重试。`,
    printClass: '打印整堂课',
    close: '关闭',
    landscape: '请在打印对话框中选择横向。',
    forbidden:
      '这个网站不允许在嵌入的页面中打印。请在新标签页中打开下面的完整页面链接，再在那里打印。',
    linkCopied: '已复制。请把链接粘贴到新标签页中，再在那里打印。',
    instruction:
      '要打印这堂课的幻灯片，请先关闭打印对话框，再点击“打印或保存为 PDF”，或按 Ctrl+P（Mac 上按 ⌘P）。',
    ownRun: '一次 Raft 运行',
    link: '在 Raftarium 中打开',
  },
  clip: {
    between: (from, to) => `从${from}到${to}。`,
    length: (seconds, size) => `${seconds} 秒，${size === null ? '大小 …' : `约 ${size} MB`}`,
    tooLong: (max) => `短片会超过 ${max} 秒的上限。请缩短片段，或提高速度。`,
    from: '从此处开始',
    to: '到此处结束',
    wholeRun: '整个运行',
    format: '格式',
    formats: { gif: 'GIF', video: '视频' },
    make: '生成短片',
    stop: '停止',
  },
};
