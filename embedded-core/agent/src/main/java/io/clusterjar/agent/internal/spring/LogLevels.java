package io.clusterjar.agent.internal.spring;

import io.clusterjar.agent.internal.loader.ApplicationLoader;
import io.clusterjar.agent.internal.process.Task;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Reads the levels from an XML file of Logback or Log4j. The libraries cannot do so without starting its appenders. */
final class LogLevels {
    /** In Spring Boot's order of precedence. */
    private static final List<String> SUFFIXES = List.of("-test.xml", ".xml", "-test-spring.xml", "-spring.xml");

    private final Environment environment;
    private final Map<String, LogLevel> levels = new LinkedHashMap<>();

    private LogLevels(Environment environment) {
        this.environment = environment;
    }

    /** Returns the levels by logger. Includes, and variables that the file itself defines, are not resolved. */
    static Map<String, LogLevel> read(String fileStem, Environment environment, ApplicationLoader loader) {
        LogLevels reader = new LogLevels(environment);
        Element root = parse(fileStem, environment.getProperty("logging.config", ""), loader);
        if (root != null) {
            reader.addChildren(root);
        }
        return reader.levels;
    }

    private static @Nullable Element parse(String fileStem, String location, ApplicationLoader loader) {
        Task task = Task.leave();
        try (InputStream in = open(fileStem, location, loader)) {
            if (in == null) {
                return null;
            }
            DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            parser.setEntityResolver((_, _) -> new InputSource(Reader.nullReader()));
            return parser.parse(in).getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            loader.warnOnce("Cannot read the levels of the " + fileStem + " configuration: " + e);
            return null;
        } finally {
            Task.reenter(task);
        }
    }

    private static @Nullable InputStream open(String fileStem, String location, ClassLoader loader) throws IOException {
        if (location.isEmpty()) {
            return SUFFIXES.stream()
                    .map(suffix -> loader.getResourceAsStream(fileStem + suffix))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }
        if (!location.endsWith(".xml")) {
            return null;
        }
        if (location.startsWith("classpath:")) {
            return loader.getResourceAsStream(location.replaceFirst("^classpath:/?", ""));
        }
        File file = new File(location.replaceFirst("^file:", ""));
        return file.isFile() ? Files.newInputStream(file.toPath()) : null;
    }

    private void addChildren(Element parent) {
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element) {
                switch (element.getTagName().toLowerCase(Locale.ROOT)) {
                    case "root", "asyncroot" -> add("root", element);
                    case "logger", "asynclogger" -> add(attribute(element, "name"), element);
                    case "loggers" -> addChildren(element);
                    case "springprofile" -> {
                        String[] profiles = StringUtils.tokenizeToStringArray(attribute(element, "name"), ",");
                        if (profiles.length > 0 && environment.matchesProfiles(profiles)) {
                            addChildren(element);
                        }
                    }
                    default -> {}
                }
            }
        }
    }

    private void add(String logger, Element element) {
        String text = attribute(element, "level");
        for (LogLevel level : LogLevel.values()) {
            if (level.name().equalsIgnoreCase(text)) {
                levels.put(logger, level);
            }
        }
    }

    private String attribute(Element element, String name) {
        return environment.resolvePlaceholders(element.getAttribute(name).replace(":-", ":"));
    }
}
