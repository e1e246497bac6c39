// Everything can be read without this. It says times as the reader's clock does, shows who waits for whom, and takes over
// what is new in a page that tbx watch serves.
const sayTimes = (part) => {
  for (const time of part.querySelectorAll("time")) {
    time.textContent = new Date(time.dateTime).toLocaleString([], { dateStyle: "medium", timeStyle: "short" });
  }
};

const followChains = (chart, tip) => {
  const hint = tip.textContent;
  const bars = new Map([...chart.querySelectorAll(".bar[data-id]")].map((bar) => [bar.dataset.id, bar]));
  const before = (bar) => bar.dataset.after.split(" ").map((id) => bars.get(id)).filter(Boolean);

  const show = (chosen) => {
    chart.classList.toggle("dimmed", Boolean(chosen));
    for (const bar of bars.values()) {
      const isNear = chosen && (bar === chosen || before(chosen).includes(bar) || before(bar).includes(chosen));
      bar.classList.toggle("near", Boolean(isNear));
      bar.classList.toggle("chosen", bar === chosen);
    }
    tip.textContent = chosen ? `${chosen.title}. Lit: what it waits for, and what waits for it.` : hint;
  };

  chart.addEventListener("pointerover", (event) => show(event.target.closest(".bar[data-id]")));
  chart.addEventListener("pointerleave", () => show(null));
  chart.addEventListener("focusout", () => show(null));
  // Each lane is one stop for the keyboard; left and right walk through its steps.
  chart.addEventListener("keydown", (event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const own = [...(event.target.closest("summary")?.querySelectorAll(".bar[data-id]") ?? [])];
    if (!step || !own.length) return;
    event.preventDefault();
    const next = own.findIndex((bar) => bar.classList.contains("chosen")) + step;
    show(own[Math.min(Math.max(next, 0), own.length - 1)]);
  });
};

const prepare = () => {
  sayTimes(document);
  const chart = document.querySelector(".chart");
  if (chart?.querySelector("[data-id]")) followChains(chart, document.querySelector(".tip"));
};
prepare();

if ("renews" in document.documentElement.dataset && location.protocol !== "file:") {
  const footer = document.querySelector("footer");
  const promise = footer.textContent;
  let shown = "";

  const take = (next) => {
    const keys = [...document.querySelectorAll("details[open]")].map((each) => each.dataset.key);
    for (const each of next.querySelectorAll("details")) each.open = keys.includes(each.dataset.key);
    const focused = document.activeElement.closest("details")?.dataset.key;
    document.title = next.title;
    document.querySelector("link[rel=icon]").href = next.querySelector("link[rel=icon]").href;
    document.body.className = next.body.className;
    for (const part of ["header", "main"]) document.querySelector(part).replaceWith(next.querySelector(part));
    prepare();
    const again = [...document.querySelectorAll("details")].find((each) => focused && each.dataset.key === focused);
    again?.querySelector("summary").focus({ preventScroll: true });
  };

  const renew = async () => {
    const answer = document.hidden ? null : await fetch(location.href).catch(() => null);
    if (answer?.ok) {
      const text = await answer.text();
      if (text !== shown && shown) take(new DOMParser().parseFromString(text, "text/html"));
      shown = text;
    }
    footer.textContent = answer || document.hidden ? promise : "tbx watch does not answer. This is what it showed last.";
    setTimeout(renew, document.body.classList.contains("busy") ? 2000 : 4000);
  };
  renew();
}
