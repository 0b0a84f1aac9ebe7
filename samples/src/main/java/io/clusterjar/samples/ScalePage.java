package io.clusterjar.samples;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Renders the results of {@link ScaleDemo} as an HTML page with a table and log-log plots. */
final class ScalePage {
    private static final int WIDTH = 420;
    private static final int HEIGHT = 260;
    private static final int MARGIN = 46;
    private static final int DECADE = 10;

    private static final String STYLE = "body{font:14px system-ui,sans-serif;max-width:960px;margin:2em auto;padding:0 "
            + "1em;color:#1d2433;background:#fff}table{border-collapse:collapse}td,th{padding:.3em "
            + ".8em;text-align:right;border-bottom:1px solid #ccd}svg{margin:1em 1em 0 "
            + "0}.measured{stroke:#2563eb;fill:#2563eb}.promised{stroke:#9aa3b5;stroke-dasharray:4 "
            + "4}polyline{fill:none!important;stroke-width:2}text{font-size:11px;fill:currentColor}line{stroke:#dde}@media(prefers-color-scheme:dark){body{background:#12151c;color:#d8deea}line{stroke:#333a48}}";

    private ScalePage() {}

    static String of(List<ScalePoint> points) {
        StringBuilder page = new StringBuilder(
                        "<!doctype html><html lang=en><meta charset=utf-8><title>Clusters by size</title><style>")
                .append(STYLE)
                .append(
                        "</style><h1>Clusters by size</h1><p>Half of the nodes are masters with one replica each; node timeout ")
                .append(ScalePoint.NODE_TIMEOUT.toSeconds())
                .append("s; virtual time. Blue lines are measurements, dashed lines are upper bounds.</p>");
        table(page, points);
        plot(
                page,
                points,
                "packets sent per node per second",
                ScalePoint::messagesPerSecond,
                ScalePoint::maxMessagesPerSecond);
        plot(
                page,
                points,
                "kB sent per node per second",
                ScalePoint::kilobytesPerSecond,
                point -> point.maxMessagesPerSecond() * point.packetBytes() / 1000);
        plot(
                page,
                points,
                "seconds until a crashed master is marked as FAIL",
                point -> point.detection().toMillis() / 1000.0,
                point -> ScalePoint.maxDetection().toSeconds());
        plot(
                page,
                points,
                "seconds until its replica is promoted",
                point -> point.failover().toMillis() / 1000.0,
                point -> ScalePoint.maxFailover().toSeconds());
        plot(
                page,
                points,
                "seconds to converge after a partition heals",
                point -> Math.max(0.1, point.convergence().toMillis() / 1000.0),
                point -> ScalePoint.NODE_TIMEOUT.toSeconds());
        return page.append("</html>\n").toString();
    }

    private static void table(StringBuilder page, List<ScalePoint> points) {
        page.append("<table><tr><th>nodes<th>packets/s<th>bound<th>kB/s<th>detected<th>failed over<th>converged</tr>");
        for (ScalePoint point : points) {
            page.append(String.format(
                    Locale.ROOT,
                    "<tr><td>%d<td>%.1f<td>%.1f<td>%.0f<td>%s<td>%s<td>%s</tr>",
                    point.nodes(),
                    point.messagesPerSecond(),
                    point.maxMessagesPerSecond(),
                    point.kilobytesPerSecond(),
                    StepLog.seconds(point.detection()),
                    StepLog.seconds(point.failover()),
                    StepLog.seconds(point.convergence())));
        }
        page.append("</table>");
    }

    private static void plot(
            StringBuilder page,
            List<ScalePoint> points,
            String title,
            ToDoubleFunction<ScalePoint> measured,
            ToDoubleFunction<ScalePoint> bound) {
        List<Double> values = new ArrayList<>();
        points.forEach(point -> {
            values.add(measured.applyAsDouble(point));
            values.add(bound.applyAsDouble(point));
        });
        Axis x = Axis.over(points.stream().map(point -> (double) point.nodes()).toList(), MARGIN, WIDTH - MARGIN / 4);
        Axis y = Axis.over(values, HEIGHT - MARGIN, MARGIN / 2);
        page.append(String.format(
                Locale.ROOT,
                "<svg width=%d height=%d role=img aria-label=\"%s\"><text x=%d y=12>%s</text>",
                WIDTH,
                HEIGHT,
                title,
                MARGIN,
                title));
        for (double tick : x.ticks()) {
            page.append(String.format(
                    Locale.ROOT,
                    "<line x1=%1$.0f x2=%1$.0f y1=%2$d y2=%3$d /><text x=%1$.0f y=%4$d "
                            + "text-anchor=middle>%5$.0f</text>",
                    x.at(tick),
                    MARGIN / 2,
                    HEIGHT - MARGIN,
                    HEIGHT - MARGIN / 2,
                    tick));
        }
        for (double tick : y.ticks()) {
            page.append(String.format(
                    Locale.ROOT,
                    "<line x1=%1$d x2=%2$d y1=%3$.0f y2=%3$.0f /><text x=%4$d y=%3$.0f text-anchor=end>%5$s</text>",
                    MARGIN,
                    WIDTH,
                    y.at(tick),
                    MARGIN - 4,
                    tick < 1 ? Double.toString(tick) : Long.toString(Math.round(tick))));
        }
        line(page, "promised", points, x, y, bound);
        line(page, "measured", points, x, y, measured);
        page.append("</svg>");
    }

    private static void line(
            StringBuilder page,
            String kind,
            List<ScalePoint> points,
            Axis x,
            Axis y,
            ToDoubleFunction<ScalePoint> value) {
        page.append("<polyline class=").append(kind).append(" points=\"");
        for (ScalePoint point : points) {
            page.append(
                    String.format(Locale.ROOT, "%.1f,%.1f ", x.at(point.nodes()), y.at(value.applyAsDouble(point))));
        }
        page.append("\"/>");
    }

    /**
     * A logarithmic axis.
     *
     * @param low lowest power of ten
     * @param high highest power of ten
     * @param from pixel position of {@code low}
     * @param to pixel position of {@code high}
     */
    private record Axis(int low, int high, int from, int to) {
        static Axis over(List<Double> values, int from, int to) {
            double min = values.stream().mapToDouble(Double::doubleValue).min().orElse(1);
            double max = values.stream().mapToDouble(Double::doubleValue).max().orElse(DECADE);
            int low = (int) Math.floor(Math.log10(min));
            return new Axis(low, Math.max(low + 1, (int) Math.ceil(Math.log10(max))), from, to);
        }

        double at(double value) {
            return from + (to - from) * (Math.log10(value) - low) / (high - low);
        }

        List<Double> ticks() {
            List<Double> ticks = new ArrayList<>();
            for (int decade = low; decade <= high; decade++) {
                ticks.add(Math.pow(DECADE, decade));
            }
            return ticks;
        }
    }
}
